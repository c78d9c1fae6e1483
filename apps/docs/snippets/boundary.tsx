/** React: an error boundary that rejects the value on which its children have thrown. */

import { canaries } from "copse/client/canary";
import { defineNode } from "copse/client/reader";
import { useNode } from "copse/react";
import { Component, type ReactElement, type ReactNode } from "react";

const Settings = defineNode<{ locale: string }>("/config/shop");

export function Shop(): ReactElement {
  // The hook stays outside the boundary, so that it still follows the znode after an error.
  const { value, reject, isCanary } = useNode(Settings, {
    initial: { locale: "en-US" },
    rollout: canaries(),
  });
  return (
    <Rejecting value={value} reject={reject}>
      <Price locale={value.locale} />
      {isCanary && <small>on trial</small>}
    </Rejecting>
  );
}

function Price({ locale }: { locale: string }): ReactElement {
  return <p>{new Intl.NumberFormat(locale).format(1234.5)}</p>;
}

interface Props {
  readonly value: unknown;
  readonly reject: (error: unknown, value: unknown) => void;
  readonly children: ReactNode;
}

class Rejecting extends Component<Props, { hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true };
  }

  override componentDidCatch(error: unknown): void {
    this.props.reject(error, this.props.value);
  }

  override componentDidUpdate(before: Props, { hasFailed }: { hasFailed: boolean }): void {
    if (hasFailed && before.value !== this.props.value) this.setState({ hasFailed: false });
  }

  override render(): ReactNode {
    return this.state.hasFailed ? <p>Something went wrong.</p> : this.props.children;
  }
}
