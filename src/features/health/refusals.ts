import type { Clock } from '../../base/ports';
import { DAY_MS } from '../../base/shared/durations';
import { list } from '../../base/shared/format';
import { remedyFor } from '../../clients/slack/remedies';
import { quoteRefusal } from '../../messaging/core/explanation';
import type { Alert } from '../../messaging/delivery/failures/alerts';
import type { Outages } from '../../messaging/delivery/failures/outages';
import { isSameRefusal, type RefusalId, type SharedRefusal } from '../../messaging/delivery/failures/slack-refusals';
import type { Connection } from '../../messaging/workspaces/connections';
import type { SlackRefusalView } from './contract';

type Deps = {
  clock: Clock;
  outages: Pick<Outages, 'loadRefusals' | 'changeRefusals'>;
  loadUsableConnections: () => Promise<readonly Connection[]>;
};

export type SlackRefusals = {
  list(): Promise<readonly SlackRefusalView[]>;
  /** Reports each refusal once a day. `send` returns false if it reached nobody. */
  alert(send: (alert: Alert) => Promise<boolean>): Promise<void>;
  dismiss(id: RefusalId): Promise<void>;
};

const ASK_SUPPORT = 'Run the site check under Health. If this stays, send Slack’s code to Baton’s support.';
const NEXT_STEP = 'Afterward, open Health in Baton’s settings to send open requests to Slack.';

/**
 * Reports the errors with which Slack refuses Baton in a workspace, where the cause lies with no single recipient. A
 * workspace that is no longer connected is left out, because it has its own warning.
 */
export function createSlackRefusals({ clock, outages, loadUsableConnections }: Deps): SlackRefusals {
  async function buildViews(refusals: readonly SharedRefusal[]): Promise<readonly SlackRefusalView[]> {
    return (await loadUsableConnections()).flatMap(({ team, name }) =>
      refusals.filter((refusal) => refusal.team === team).map((refusal) => toView(refusal, name)),
    );
  }

  return {
    list: async () => buildViews(await outages.loadRefusals()),
    async alert(send) {
      const at = clock.now();
      const due = (await outages.loadRefusals()).filter(({ toldAt = 0 }) => at - toldAt >= DAY_MS);
      for (const view of await buildViews(due)) {
        // Stored after sending, because a repeated alert is better than none.
        if (await send(toAlert(view)))
          await outages.changeRefusals((all) =>
            all.map((refusal) => (isSameRefusal(refusal, view) ? { ...refusal, toldAt: at } : refusal)),
          );
      }
    },
    dismiss: (id) => outages.changeRefusals((all) => all.filter((refusal) => !isSameRefusal(refusal, id))),
  };
}

function toView({ team, code, since, kinds, explanation }: SharedRefusal, workspace: string): SlackRefusalView {
  const names: Readonly<Record<string, string>> = {
    home: 'Home tab',
    form: 'forms',
    reply: 'answers',
    ephemeral: 'answers',
  };
  const what = list([...new Set(kinds.map((kind) => names[kind] ?? 'messages'))]);
  return {
    team,
    code,
    since,
    title: `Slack has refused Baton’s ${what} in ${workspace}`,
    remedy: remedyFor(code) ?? ASK_SUPPORT,
    quote: quoteRefusal({ reason: code, explanation }),
  };
}

const toAlert = ({ team, code, title, remedy }: SlackRefusalView): Alert => ({
  key: `refusal-${team}-${code}`,
  subject: `Baton: ${title}`,
  text: `${title} (${code}). ${remedy} ${NEXT_STEP}`,
});
