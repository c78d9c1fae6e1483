/** One HTTP request, the same over both transports. Call `answer` or `stream` once. */
import type { Proof } from "@copse/replica";

export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** Also for HEAD: the transport sends only its length. */
  readonly body: string | Buffer;
}

/** False for a status whose answer has neither a body nor its length. */
export function hasContent(status: number): boolean {
  return status !== 204 && status !== 304;
}

export const acceptsGzip: RegExp = /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i;

export interface HttpExchange {
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly address: string;
  /** Zero if the transport does not know. */
  readonly unsentBytes: number;
  certificate(): Proof | "wrong" | null;
  /** Several headers of one name are joined by commas. */
  header(name: string): string | undefined;
  /** In lower case. */
  headerNames(): readonly string[];
  /**
   * Call it before the first `await`, because earlier data are not kept. An answer drops all data.
   * @param onBytes is called with the bytes of each part
   */
  body(onBytes: (bytes: number) => void): Promise<Buffer | "too long" | "broken off">;
  /**
   * Allows the answer to come this much later.
   * @param onGone is called if the peer has left, or leaves meanwhile
   */
  delay(ms: number, onGone: () => void): void;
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
