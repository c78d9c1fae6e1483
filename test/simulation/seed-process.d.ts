export class SeedProcess {
  constructor(bundle: string);
  run(runs: string, seed: number): Promise<string | null>;
  close(): void;
}
