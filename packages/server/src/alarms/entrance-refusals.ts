/** Tells the diagnosis about connections that are refused before they reach the member. */
import type { Member } from "@copse/replica";
import type { Entrance } from "../clients/entrance.ts";

const originUnitsMax = 200;

export function reportRefusals(entrance: Entrance, { tally: { refusedClients } }: Member): void {
  entrance.onRefused = (reason, address, origin = "") => {
    const who = { session: null, name: "", address };
    switch (reason) {
      case "origin":
        return refusedClients.stranger(
          who,
          "origin",
          `the origin ${origin.slice(0, originUnitsMax)} is not allowed`,
        );
      case "certificate":
        return refusedClients.stranger(who, "login", "the certificate is not accepted");
      case "cluster":
        return refusedClients.stranger(who, "login", "the client asks for another cluster");
      case "handshakes":
      case "connections":
      case "connectionsPerAddress":
        return refusedClients.stranger(who, "limit", `the limit ${reason} is reached`);
      // Scanners and restarts cause these.
      case "path":
      case "subprotocol":
      case "stopping":
        return;
    }
  };
}
