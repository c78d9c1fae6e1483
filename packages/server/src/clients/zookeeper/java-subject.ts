/**
 * A certificate's subject as Java writes it (RFC 2253), and so as ZooKeeper's ACLs name it. Unlike
 * OpenSSL, Java knows few attributes by name, and writes others, such as an email address, in hex.
 *
 * Invariant: two different subjects never get the same text.
 */

interface DerValue {
  readonly tag: number;
  readonly content: Buffer;
  readonly encoded: Buffer;
}

const keywords: Readonly<Record<string, string>> = {
  "2.5.4.3": "CN",
  "2.5.4.6": "C",
  "2.5.4.7": "L",
  "2.5.4.8": "ST",
  "2.5.4.9": "STREET",
  "2.5.4.10": "O",
  "2.5.4.11": "OU",
  "0.9.2342.19200300.100.1.1": "UID",
  "0.9.2342.19200300.100.1.25": "DC",
};
/** UTF8String, PrintableString, T61String and IA5String. */
const encodings: Readonly<Record<number, BufferEncoding>> = {
  12: "utf8",
  19: "latin1",
  20: "latin1",
  22: "latin1",
};
const versionTag = 0xa0;
/** After the serial number, the algorithm, the issuer and the validity. */
const subjectAt = 4;

/** @throws for an encoding that OpenSSL tolerates, but that is not DER */
export function javaSubject(der: Buffer): string {
  const [signed] = valuesIn(valuesIn(der)[0]!.content);
  const subject = valuesIn(signed!.content).filter(({ tag }) => tag !== versionTag)[subjectAt]!;
  return valuesIn(subject.content)
    .map(({ content }) => valuesIn(content).map(attributeText).join("+"))
    .reverse()
    .join(",");
}

function attributeText({ content }: DerValue): string {
  const [type, value] = valuesIn(content) as [DerValue, DerValue];
  const oid = oidText(type.content);
  const [keyword, encoding] = [keywords[oid], encodings[value.tag]];
  if (keyword === undefined || encoding === undefined)
    return `${keyword ?? oid}=#${value.encoded.toString("hex")}`;
  return `${keyword}=${value.content.toString(encoding).replace(/[,=+<>#;"\\]|(?<=^ *) | (?= *$)/g, "\\$&")}`;
}

function oidText(bytes: Buffer): string {
  const arcs: bigint[] = [];
  let arc = 0n;
  for (const byte of bytes) {
    arc = (arc << 7n) | BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    arcs.push(arc);
    arc = 0n;
  }
  // The first number holds two arcs.
  const [both = 0n, ...rest] = arcs;
  const top = both < 80n ? both / 40n : 2n;
  return [top, both - 40n * top, ...rest].join(".");
}

function valuesIn(bytes: Buffer): readonly DerValue[] {
  const values: DerValue[] = [];
  for (let at = 0; at < bytes.length;) {
    const size = bytes.readUInt8(at + 1);
    const start = at + 2 + (size < 0x80 ? 0 : size - 0x80);
    const end = start + (size < 0x80 ? size : bytes.readUIntBE(at + 2, size - 0x80));
    values.push({
      tag: bytes[at]!,
      content: bytes.subarray(start, end),
      encoded: bytes.subarray(at, end),
    });
    at = end;
  }
  return values;
}
