import type { KeyboardEvent, ReactNode } from 'react';

/** Read once, because a frame would have to reload to change its theme. */
export const COLOR_MODE = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';

/** The purple frame around what comes from the real app. */
export const RealApp = ({ children }: { children: ReactNode }): ReactNode => (
  <div className="real-app">
    <span className="real-app-tag" aria-hidden="true">
      Baton
    </span>
    {children}
  </div>
);

export const WindowBar = ({ product, children }: { product: string; children: ReactNode }): ReactNode => (
  <div className="window-bar">
    <p>
      <strong>{product}</strong> stand-in
    </p>
    {children}
  </div>
);

type Tab = { id: string; label: string; count?: number; content: () => ReactNode };
type TabsProps = { label: string; tabs: readonly Tab[]; open: string; onOpen: (id: string) => void; after?: ReactNode };

/** `after` follows the last tab. */
export function Tabs({ label, tabs, open, onOpen, after }: TabsProps) {
  function move(event: KeyboardEvent) {
    const step = STEPS[event.key];
    if (step === undefined) return;
    const index = tabs.findIndex(({ id }) => id === open);
    const next = tabs[(index + step + tabs.length) % tabs.length];
    if (next === undefined) return;
    onOpen(next.id);
    document.getElementById(`tab-${next.id}`)?.focus();
  }
  return (
    <>
      <div className="tabs">
        <div role="tablist" aria-label={label} onKeyDown={move}>
          {tabs.map(({ id, label: name, count }) => (
            <button
              key={id}
              id={`tab-${id}`}
              type="button"
              role="tab"
              aria-selected={id === open}
              tabIndex={id === open ? 0 : -1}
              onClick={() => onOpen(id)}
            >
              {name}
              {count ? <span className="count">{count}</span> : null}
            </button>
          ))}
        </div>
        {after}
      </div>
      <div role="tabpanel" aria-labelledby={`tab-${open}`}>
        {tabs.find(({ id }) => id === open)?.content()}
      </div>
    </>
  );
}

const STEPS: Record<string, number | undefined> = { ArrowLeft: -1, ArrowRight: 1 };

/** Shows the first error, if there is one. */
export function Failure({ errors }: { errors: readonly (Error | string | null | undefined)[] }) {
  const error = errors.find((each) => each !== null && each !== undefined);
  return error ? (
    <p className="error" role="alert">
      {error instanceof Error ? error.message : error}
    </p>
  ) : null;
}

/** Shows a person's initials on a background color derived from their name. */
export function Portrait({ name, isApp = false }: { name: string; isApp?: boolean }) {
  if (isApp) return <img className="portrait" src="./icon.svg" alt="" />;
  const initials = name.split(' ').map((part) => part.charAt(0));
  const hue = [...name].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % HUES.length;
  return (
    <span
      className="portrait"
      style={{ background: `var(--ds-background-accent-${HUES[hue]}-subtler)` }}
      aria-hidden="true"
    >
      {initials.slice(0, 2).join('')}
    </span>
  );
}

const HUES = ['teal', 'orange', 'purple', 'green', 'magenta', 'yellow', 'blue'];

type Comment = { id: string; author: string; created: number };
type CommentsProps<C> = {
  comments: readonly C[];
  nameOf: (accountId: string | undefined) => string;
  children: (comment: C) => ReactNode;
};

export const Comments = <C extends Comment>({ comments, nameOf, children }: CommentsProps<C>) =>
  comments.length === 0 ? null : (
    <>
      <h3>Comments</h3>
      <ul className="comments">
        {comments.map((comment) => (
          <li key={comment.id}>
            <Portrait name={nameOf(comment.author)} isApp={nameOf(comment.author) === 'Baton'} />
            <div>
              <strong>{nameOf(comment.author)}</strong> <span className="quiet">{toDay(comment.created)}</span>
              {children(comment)}
            </div>
          </li>
        ))}
      </ul>
    </>
  );

export const Properties = ({ title, properties }: { title: string; properties: Record<string, unknown> }) => (
  <details>
    <summary>
      {title} ({Object.keys(properties).length})
    </summary>
    {Object.entries(properties).map(([key, value]) => (
      <pre key={key}>
        {key} = {JSON.stringify(value, null, 2)}
      </pre>
    ))}
  </details>
);

/** Parts of a text or document have no id and keep their order, so their position identifies them. */
export const numbered = <T,>(items: readonly T[]) => items.map((item, index) => ({ number: index + 1, item }));

const TIME = { hour: 'numeric', minute: '2-digit' } as const;
const CLOCK = new Intl.DateTimeFormat(undefined, TIME);
const DAY = new Intl.DateTimeFormat(undefined, { ...TIME, weekday: 'short', day: 'numeric', month: 'short' });

export const toClock = (at: number): string => CLOCK.format(at);
export const toDay = (at: number): string => DAY.format(at);
