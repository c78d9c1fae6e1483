import { canaries } from "copse/client/canary";
import { defineNode } from "copse/client/reader";
import { useNode } from "copse/react";
import { Link } from "react-router";

const Catalog = defineNode<{ locale: string; prices: Record<string, number> }>("/config/catalog");

function useCatalog() {
  return useNode(Catalog, { initial: { locale: "en-US", prices: {} }, rollout: canaries() }).value;
}

/** A row always has the same value as its list, so its price exists. */
function Row({ name }: { name: string }) {
  const { locale, prices } = useCatalog();
  return <li>{`${name}: ${prices[name]!.toLocaleString(locale)}`}</li>;
}

export function Products() {
  const { prices } = useCatalog();
  return (
    <main>
      <ul>
        {Object.keys(prices).map((name) => (
          <Row key={name} name={name} />
        ))}
      </ul>
      <Link to="/checkout">Pay</Link>
    </main>
  );
}
