import { useEffect, useState } from 'react';
import { z } from 'zod';

const flag = z.object({
  id: z.string(),
  title: z.string(),
  description: z.string().optional(),
  type: z.string().optional(),
  isAutoDismiss: z.boolean().default(false),
});
const source = z.literal('sandbox-bridge');
const message = z.discriminatedUnion('cmd', [
  z.object({ source, cmd: z.literal('showFlag'), data: flag }),
  z.object({ source, cmd: z.literal('closeFlag'), data: z.object({ id: z.string() }) }),
]);
type Flag = z.infer<typeof flag>;

const SHOWN_MS = 8_000;

/** Flags appear in the corner of the page, as in the products, and not inside the frames. */
export function Flags() {
  const [flags, setFlags] = useState<readonly Flag[]>([]);
  const close = (id: string) => setFlags((known) => known.filter((each) => each.id !== id));

  // biome-ignore lint/correctness/useExhaustiveDependencies: `close` only sets state, so one listener is enough.
  useEffect(() => {
    function receive({ origin, data }: MessageEvent) {
      const received = message.safeParse(data).data;
      if (origin !== location.origin || received === undefined) return;
      close(received.data.id);
      if (received.cmd === 'closeFlag') return;
      const shown = received.data;
      setFlags((known) => [...known, shown]);
      if (shown.isAutoDismiss) setTimeout(() => close(shown.id), SHOWN_MS);
    }
    addEventListener('message', receive);
    return () => removeEventListener('message', receive);
  }, []);

  return (
    <ul className="flags" aria-label="Told in passing">
      {flags.map(({ id, title, description, type }) => (
        <li key={id}>
          <div role={type === 'error' || type === 'warning' ? 'alert' : 'status'}>
            <span>{[title, description].filter(Boolean).join(' – ')}</span>
            <button type="button" aria-label="Dismiss" onClick={() => close(id)}>
              ×
            </button>
          </div>
        </li>
      ))}
    </ul>
  );
}
