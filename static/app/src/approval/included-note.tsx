import type { ReactNode } from 'react';

/** Says which included pages Baton doesn't check. */
export function IncludedNote({ text }: { text: string | undefined }): ReactNode {
  return text && <p className="subtle">{text}</p>;
}
