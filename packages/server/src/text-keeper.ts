/** Makes the core keep its long texts in buffers. */
import { Buffer, isUtf8 } from "node:buffer";
import { keepLongTexts } from "@copse/protocol";
import { type BufferText, BufferWriter, keptCopy } from "./kept-text.ts";
import { textLiteral } from "./long-literals.ts";

const writer = new BufferWriter();

export function keepTexts(): void {
  keepLongTexts({ literal, literalOfData, plainLiteral, writer: () => new BufferWriter() });
}

function literal(json: string, data: BufferText["data"]): BufferText {
  return keptCopy(writer.text(json).release(), data);
}

function plainLiteral(json: string): BufferText | null {
  const bytes = writer.text(json).release();
  return textLiteral(bytes, bytes.length - 2);
}

function literalOfData(bytes: Uint8Array): BufferText | null {
  const { buffer, byteOffset, length } = bytes;
  writer.text('"');
  if (isUtf8(bytes)) return textLiteral(writer.escaped(bytes).text('"').release(), length);
  writer.text(Buffer.from(buffer, byteOffset, length).toString("base64"));
  return keptCopy(writer.text('"').release(), { bytes: length, isBase64: true });
}
