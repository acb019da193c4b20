import { createContext, type MouseEvent, type ReactNode, useContext } from 'react';
import { splitAtAddresses } from '../../../../src/base/shared/text/addresses';
import { openTab } from '../api';

/** The web addresses that colleagues wrote. All others stay text. */
export const AddressContext = createContext<readonly string[] | undefined>(undefined);

/** What a person wrote, with each of those addresses as a link to itself. */
export function LinkedText({ text = '', addresses }: { text?: string; addresses?: readonly string[] }): ReactNode {
  const inherited = useContext(AddressContext);
  const pieces = splitAtAddresses(text, addresses ?? inherited ?? []);
  return [...pieces.entries()].map(([key, piece]) =>
    piece.isAddress ? (
      <a key={key} className="link address" href={piece.text} dir="ltr" onClick={open}>
        {piece.text}
      </a>
    ) : (
      piece.text
    ),
  );
}

/** Forge's frame can't open an address itself. */
function open(event: MouseEvent<HTMLAnchorElement>): void {
  event.preventDefault();
  void openTab(event.currentTarget.href);
}
