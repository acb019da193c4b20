import { useState } from 'react';
import {
  addFaults,
  clearFaults,
  EVENT_COMES_TWICE,
  JIRA_IS_BUSY,
  type ShownMail,
  type ShownState,
  type ShownWorld,
  SLACK_IS_DOWN,
  useAction,
  useMail,
  useProductMail,
  useSandboxState,
  useWorld,
} from '../api';
import { useTestControl } from '../controls';
import { OutOfSight } from '../out-of-sight';
import { Failure, Tabs, toClock, toDay } from '../parts';
import { toLocal } from '../places';
import { PeopleAndAccess } from './people';
import { Platform } from './platform';

/** The behind-the-scenes panel: email, faults, and the cost of each invocation. */
export function Backstage({ mentions, newestMailAt }: { mentions: readonly ShownMail[]; newestMailAt?: number }) {
  const [open, setOpen] = useState('mail');
  const isTesting = useTestControl();
  const mail = useMail();
  const productMails = useProductMail().data ?? [];
  const state = useSandboxState();
  const people = useWorld().data?.people ?? [];
  if (mail.data === undefined || state.data === undefined) return null;
  const { faults, invocations } = state.data;
  const sandbox = state.data;
  // With Test controls, the mentions are in a tab of their own.
  const mails = isTesting ? mail.data : [...mail.data, ...mentions].toSorted((one, other) => one.at - other.at);
  const tabs = [
    { id: 'mail', label: 'Mailbox', count: mails.length, content: () => <Mailbox mails={mails} people={people} /> },
    {
      id: 'product-mail',
      label: 'Mail from Jira and Confluence',
      count: productMails.length,
      content: () => <Mailbox mails={productMails} people={people} />,
    },
    {
      id: 'faults',
      label: 'Make something go wrong',
      count: faults.length,
      content: () => <Faults sandbox={sandbox} />,
    },
    { id: 'platform', label: 'Quota and site check', content: () => <Platform now={sandbox.now} /> },
    { id: 'people', label: 'People and access', content: () => <PeopleAndAccess /> },
    {
      id: 'invocations',
      label: 'What ran',
      count: invocations.length,
      content: () => <Invocations sandbox={sandbox} />,
    },
  ];
  return (
    <section className="window" aria-label="Behind the scenes">
      <OutOfSight label="New email" newestAt={newestMailAt} />
      <div className="window-body">
        <Tabs
          label="Behind the scenes"
          tabs={isTesting ? tabs : tabs.slice(0, 1)}
          open={isTesting ? open : 'mail'}
          onOpen={setOpen}
        />
      </div>
    </section>
  );
}

type MailboxProps = { mails: readonly ShownMail[]; people: ShownWorld['people'] };

/** Shows all mail in the sandbox, including mail to people outside the company. */
function Mailbox({ mails, people }: MailboxProps) {
  if (mails.length === 0) return <p className="quiet">No mail yet. People who can’t be reached in Slack get one.</p>;
  return (
    <ul className="mails">
      {mails.toReversed().map(({ id, at, from, fromName, to, subject, text, html }) => {
        const known = people.find(({ email }) => email.toLowerCase() === to.address.toLowerCase());
        return (
          <li key={id}>
            <details>
              <summary>
                <strong>{subject}</strong>
                <span className="quiet">
                  to {to.name ?? known?.name ?? to.address} · {toDay(at)}
                </span>
                {known === undefined ? <span className="outsider">outside of the company</span> : null}
              </summary>
              <p className="quiet">
                From {fromName === undefined ? from : `${fromName} <${from}>`} to {to.address}
              </p>
              {html === undefined ? (
                <pre>{withLinks(text)}</pre>
              ) : (
                <iframe
                  className="letter"
                  title={subject}
                  // The email can't run scripts or access this page.
                  sandbox="allow-popups allow-popups-to-escape-sandbox"
                  srcDoc={`${HEAD}${withLocalLinks(html)}`}
                />
              )}
            </details>
          </li>
        );
      })}
    </ul>
  );
}

const HEAD = '<base target="_blank"><style>body { font: 14px/20px system-ui, sans-serif }</style>';
const URL = /(https?:\/\/[^\s<>"')\]]+[^\s<>"')\].,;:!?])/;

function withLinks(text: string) {
  let position = 0;
  return text.split(URL).map((piece) => {
    const key = position;
    position += piece.length;
    if (!URL.test(piece)) return piece;
    return (
      <a key={key} href={toAbsolute(piece)} target="_blank" rel="noreferrer">
        {piece}
      </a>
    );
  });
}

const withLocalLinks = (html: string): string =>
  html.replace(/href="(https?:[^"]+)"/g, (_all, url: string) => `href="${toAbsolute(url)}"`);

/** Links open in a new tab, so local links need this page's origin. */
function toAbsolute(url: string): string {
  const local = toLocal(url);
  return local.startsWith('#') ? `${location.origin}/${local}` : local;
}

const FAULTS = [
  {
    label: 'Slack is busy once',
    effect: 'The next message is refused with “too many requests”. Baton waits as long as Slack asks, then sends it.',
    fault: { at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 5 },
  },
  {
    label: 'Slack’s answer gets lost',
    effect: 'The next message arrives, but Baton never learns. It is not sent twice: an email goes out instead.',
    fault: { at: 'slack:chat.postMessage', kind: 'timeout', effect: 'after' },
  },
  {
    label: 'The relay dies midway',
    effect: 'The process is gone between two calls. What is still owed is found and done by the next run.',
    fault: { at: 'function:run-relay', kind: 'death', atCall: 3, effect: 'after' },
  },
  {
    label: 'Slack is down',
    effect: 'Every call fails from now on. Messages become emails; clear the fault to bring Slack back.',
    fault: SLACK_IS_DOWN,
  },
  {
    label: 'An event comes twice',
    effect: 'Jira reports the next new work item twice. Baton offers it once.',
    fault: EVENT_COMES_TWICE,
  },
  {
    label: 'Jira is busy',
    effect: 'The next three changes are refused with “too many requests”. Baton waits, then makes them.',
    fault: JIRA_IS_BUSY,
  },
  {
    label: 'Signals get lost',
    effect: 'From now on, open pages aren’t told of changes. They catch up the next time they ask Baton.',
    fault: { at: 'realtime:deliver', kind: 'lost', times: 1_000_000 },
  },
];

type StateProps = { sandbox: ShownState };

function Faults({ sandbox: { faults } }: StateProps) {
  const add = useAction(addFaults);
  const clear = useAction(clearFaults);
  return (
    <>
      <ul className="faults">
        {FAULTS.map(({ label, effect, fault }) => (
          <li key={label}>
            <button type="button" disabled={add.isPending} onClick={() => add.mutate([fault])}>
              {label}
            </button>
            <p className="quiet">{effect}</p>
          </li>
        ))}
      </ul>
      {faults.length === 0 ? (
        <p className="quiet">Nothing is about to go wrong.</p>
      ) : (
        <p>
          About to happen: {faults.map(({ at, kind, times = 1 }) => `${kind} at ${at} (${times}×)`).join(', ')}{' '}
          <button type="button" onClick={() => clear.mutate(undefined)}>
            Clear
          </button>
        </p>
      )}
      <Failure errors={[add.error, clear.error]} />
    </>
  );
}

const MAX_ROWS = 50;
const COLUMNS = ['Time', 'Function', 'Took', 'Reads', 'Writes', 'Pushes', 'REST points', 'Slack calls', 'Outcome'];

function Invocations({ sandbox: { invocations, costUsd } }: StateProps) {
  if (invocations.length === 0) return <p className="quiet">No function has run yet.</p>;
  return (
    <>
      <p className="quiet">
        {invocations.length} runs, together ${costUsd.toFixed(6)} by Forge’s price list.
        {invocations.length > MAX_ROWS ? ` The last ${MAX_ROWS}:` : ''}
      </p>
      <div className="scroll">
        <table>
          <thead>
            <tr>
              {COLUMNS.map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {invocations
              .slice(-MAX_ROWS)
              .reverse()
              .map(
                ({ id, startedAt, function: name, ms, kvs, queuePushes, restPoints, slackCalls, outcome, error }) => (
                  <tr key={id}>
                    <td>{toClock(startedAt)}</td>
                    <td>{name}</td>
                    <td>{Math.round(ms)} ms</td>
                    <td>{kvs.reads}</td>
                    <td>{kvs.writes}</td>
                    <td>{queuePushes}</td>
                    <td>{restPoints}</td>
                    <td>{slackCalls}</td>
                    <td className={outcome === 'returned' ? '' : 'error'} title={error}>
                      {outcome}
                    </td>
                  </tr>
                ),
              )}
          </tbody>
        </table>
      </div>
    </>
  );
}
