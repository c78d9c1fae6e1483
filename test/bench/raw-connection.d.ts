/** Only what `bench-load.test.ts` uses. */
export class RawConnection {
  static open(port: number): Promise<RawConnection>;
  nextId: number;
  write(bytes: Buffer): void;
  end(): void;
}
export function copseRequests(bytes: number): {
  change: (id: number, path: string, connection: RawConnection) => Buffer;
};
