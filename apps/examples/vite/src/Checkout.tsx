import { defineFlags, flagValue } from "copse/openfeature/values";
import { useNode } from "copse/react";
import { Link, Navigate } from "react-router";

const Flags = defineFlags("/config/flags");

/** A route behind a flag. */
export function Checkout() {
  const { value, status } = useNode(Flags);
  if (status === "waiting") return <p>Loading…</p>; // only if the visit begins here
  if (!flagValue(value, "new-checkout", false)) return <Navigate to="/" replace />;
  return <Link to="/">Back to the shop</Link>;
}
