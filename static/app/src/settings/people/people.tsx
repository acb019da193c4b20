import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import { type ChangeEvent, useId, useState } from 'react';
import type { LinkTrust, MappingLine, PersonView } from '../../../../../src/app/contract';
import { ask, useAnswer, useChange } from '../../api';
import { usePeople } from '../../people/people';
import { Answered, Empty, Outcome, Refusal } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { readFile } from '../../ui/file-text';
import styles from '../../ui/layout.module.css';
import { saveFile } from '../../ui/save-file';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';

export const People = () => (
  <Answered query={useAnswer('people/settings')} what="people">
    {({ actTrust }) => (
      <div className={styles.stack}>
        <ActTrust present={actTrust} />
        <ImportLinks />
        <section aria-labelledby="who-is-who">
          <PagedList
            header={<h2 id="who-is-who">Who is who</h2>}
            queryKey={['people/list']}
            load={(cursor) => ask('people/list', { cursor })}
            what="who is who"
          >
            {(pages) => <PeopleList people={pages.flatMap(({ people }) => people)} />}
          </PagedList>
        </section>
      </div>
    )}
  </Answered>
);

const TRUSTS: readonly { value: LinkTrust; label: string }[] = [
  { value: 'email-match', label: 'Everybody who is found, also by e-mail address' },
  { value: 'admin', label: 'People whom an administrator or they themselves have linked' },
  { value: 'verified', label: 'Only people who have linked themselves' },
];

function ActTrust({ present }: { present: LinkTrust }) {
  const save = useChange('people/save-settings', {
    done: 'Who may act from Slack is saved',
    updates: 'people/settings',
  });
  return (
    <div className="card">
      <h2>Who may decide from Slack</h2>
      <p className="subtle">
        Everybody is told in Slack. Whoever may not decide there decides in Jira or Confluence, or types “/baton link”.
      </p>
      <SelectField
        label="People who may decide"
        hint="An address can pass to someone else. A link that people made themselves is the only proof."
        options={TRUSTS}
        isDisabled={save.isPending}
        value={present}
        onChange={(actTrust) => save.mutate({ actTrust })}
      />
      <Outcome change={save} what="The setting was not saved" />
    </div>
  );
}

const MAX_BYTES = 300_000;

/** Shows what a file would do before it is applied. */
function ImportLinks() {
  const id = useId();
  const check = useChange('people/import');
  const apply = useChange('people/import', { done: 'The file is imported', outdates: ['people/list'] });
  const download = useChange('people/export', { isRead: true });
  const [csv, setCsv] = useState('');
  const [isTooLarge, setTooLarge] = useState(false);

  async function open({ currentTarget: input }: ChangeEvent<HTMLInputElement>) {
    const file = input.files?.[0];
    if (file === undefined) return;
    const text = await readFile(file, MAX_BYTES);
    // Lets the same file be chosen again after it is corrected.
    input.value = '';
    setTooLarge(text === undefined);
    check.reset();
    apply.reset();
    if (text === undefined) return;
    setCsv(text);
    check.mutate({ csv: text, apply: false });
  }

  const exportAll = () =>
    download.mutate(undefined, {
      onSuccess: (answer) => {
        if (answer.ok) saveFile({ fileName: answer.value.fileName, text: answer.value.csv, type: 'text/csv' });
      },
    });

  const applied = apply.data?.ok ? apply.data.value.lines : undefined;
  const checked = check.data?.ok ? check.data.value.lines : undefined;
  const lines = applied ?? checked;
  return (
    <div className="card">
      <h2>Link people by a file</h2>
      <p className="subtle">
        A CSV file with titles in its first line: accountId or email, slackUserId or slackEmail, and team where several
        workspaces are connected. Up to 500 lines.
      </p>
      <div className="field">
        <label className="label" htmlFor={id}>
          File (CSV)
        </label>
        <input
          id={id}
          className="input"
          type="file"
          accept=".csv,.txt,.tsv,text/csv,text/plain"
          disabled={check.isPending || apply.isPending}
          onChange={open}
        />
      </div>
      {isTooLarge ? (
        <Refusal reason="The file is larger than 300 KB. Split it, and import one part after the other." />
      ) : null}
      <Outcome change={check} what="The file could not be checked" />
      <Outcome change={apply} what="The file was not imported" />
      {lines === undefined ? null : (
        <ImportReport
          lines={lines}
          isApplied={applied !== undefined}
          isBusy={apply.isPending}
          apply={() => apply.mutate({ csv, apply: true })}
        />
      )}
      <Outcome change={download} what="The links were not exported" />
      <div className="actions">
        <Button isLoading={download.isPending} onClick={exportAll}>
          Export all links
        </Button>
      </div>
    </div>
  );
}

type ReportProps = { lines: readonly MappingLine[]; isApplied: boolean; isBusy: boolean; apply: () => void };

function ImportReport({ lines, isApplied, isBusy, apply }: ReportProps) {
  const withOutcome = (outcome: MappingLine['outcome']) => lines.filter((line) => line.outcome === outcome);
  const linked = withOutcome('linked').length;
  const refused = withOutcome('refused');
  return (
    <div className="field" role="status">
      <p>
        {isApplied ? 'Linked' : 'To be linked'}: {linked}. Linked before: {withOutcome('unchanged').length}. Refused:{' '}
        {refused.length}.
      </p>
      {refused.length === 0 ? null : (
        <Table
          rows={refused}
          keyOf={({ line }) => line}
          columns={[
            { title: 'Line', cell: ({ line }) => line },
            { title: 'Account', cell: ({ account }) => account },
            { title: 'Slack user', cell: ({ slack }) => slack },
            { title: 'Why not', cell: ({ problem }) => problem },
          ]}
        />
      )}
      {isApplied || linked === 0 ? null : (
        <div className="actions">
          <Button appearance="primary" isLoading={isBusy} onClick={apply}>
            {linked === 1 ? 'Link 1 person' : `Link ${linked} people`}
          </Button>
        </div>
      )}
    </div>
  );
}

const STATES = {
  linked: { label: 'Linked', appearance: 'success' },
  matched: { label: 'Found', appearance: 'default' },
  unreachable: { label: 'E-mail instead', appearance: 'moved' },
  'not-known': { label: 'Not known now', appearance: 'default' },
} as const;

const TRUST_LABELS: Record<LinkTrust, string> = {
  verified: 'Linked by themselves',
  admin: 'Linked by an administrator',
  'email-match': 'Found by e-mail address',
};

function PeopleList({ people: all }: { people: readonly PersonView[] }) {
  const remove = useChange('people/remove', { done: 'The link is removed', outdates: ['people/list'] });
  const [isFiltered, setFiltered] = useState(false);
  // Several pages can contain the same person.
  const unique = all.filter(({ accountId }, index) => all.findIndex((each) => each.accountId === accountId) === index);
  const people = isFiltered ? unique.filter(({ state }) => state === 'unreachable') : unique;
  const { nameOf } = usePeople(people.flatMap(({ accountId, by }) => [accountId, by]));
  return (
    <>
      <label>
        <input
          type="checkbox"
          checked={isFiltered}
          onChange={({ currentTarget }) => setFiltered(currentTarget.checked)}
        />{' '}
        Only people whom Slack does not reach
      </label>
      <Outcome change={remove} what="The link was not removed" />
      {people.length === 0 ? (
        <Empty title="Nobody here">
          People come here once they are linked, or once Baton has something to tell them.
        </Empty>
      ) : (
        <Table
          rows={people}
          keyOf={({ accountId }) => accountId}
          columns={[
            { title: 'Person', cell: ({ accountId }) => nameOf(accountId) },
            { title: 'In Slack', cell: (person) => <SlackUser person={person} /> },
            { title: 'How it is known', short: 'Known', cell: (person) => <Trust person={person} nameOf={nameOf} /> },
            {
              title: 'Change',
              isTitleHidden: true,
              cell: ({ state, accountId }) =>
                state === 'linked' ? (
                  <Button
                    spacing="compact"
                    isDisabled={remove.isPending}
                    aria-label={`Remove the link of ${nameOf(accountId)}`}
                    onClick={() => remove.mutate({ accountId })}
                  >
                    Remove link
                  </Button>
                ) : null,
            },
          ]}
        />
      )}
    </>
  );
}

const SlackUser = ({ person: { slack, reason } }: { person: PersonView }) => (
  <>
    {slack === undefined ? 'Not found' : `${slack.user} in ${slack.workspace}`}
    {reason === undefined ? null : <p className={styles.note}>{reason}</p>}
  </>
);

type TrustProps = { person: PersonView; nameOf: (id: string) => string };

const Trust = ({ person: { accountId, state, trust, since, by }, nameOf }: TrustProps) => (
  <>
    <Lozenge appearance={STATES[state].appearance}>
      {trust === undefined ? STATES[state].label : TRUST_LABELS[trust]}
    </Lozenge>
    {since === undefined || by === undefined ? null : (
      <p className="subtle">
        {by === accountId ? '' : `${nameOf(by)}, `}
        <Instant at={since} />
      </p>
    )}
  </>
);
