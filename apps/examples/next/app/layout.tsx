import { connection } from "next/server";
import type { ReactNode } from "react";
import { hub } from "../lib/hub";
import { Live } from "./live";

export default async function Layout({ children }: { children: ReactNode }) {
  await connection(); // renders for each request, and not once during the build
  return (
    <html lang="en">
      <head>
        <link rel="icon" href="data:," />
      </head>
      <body>
        <Live url={hub}>{children}</Live>
      </body>
    </html>
  );
}
