/**
 * Jobs of zlib that run one after the other. Concurrent ones fragment the process's memory, and
 * would occupy the threads that sync the log.
 */
export class Lane {
  #last: Promise<unknown> = Promise.resolve();

  run<Result>(job: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(job);
    // The caller gets the failure, and the lane must not keep the result.
    this.#last = result.then(ignore, ignore);
    return result;
  }
}

function ignore(): void {}
