/** Call `answer` or `stream` once. */
import type { Proof } from "@copse/replica";
import type { HttpAnswer } from "./http.ts";

export interface HttpExchange {
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly address: string;
  /** Zero if the transport does not know. */
  readonly unsentBytes: number;
  certificate(): Proof | "wrong" | null;
  header(name: string): string | undefined;
  /**
   * Call it before the first `await`, because earlier data are not kept.
   * @param onBytes is called with the bytes of each part
   */
  body(onBytes: (bytes: number) => void): Promise<Buffer | "too long" | "broken off">;
  delay(ms: number): void;
  /** @param left is called once the answer has left, or the peer is gone */
  answer(answer: HttpAnswer, left?: () => void): void;
  /**
   * @param onClose is called once if the peer ends it
   * @param drained is called when everything written has left
   */
  stream(headers: HttpAnswer["headers"], onClose: () => void, drained?: () => void): HttpStream;
  cut(): void;
}

export interface HttpStream {
  write(text: string): void;
  end(): void;
  cut(): void;
}
