import { type ReactElement, useState } from 'react';
import type { AuditLine, NotificationRow } from '../../../../../../src/app/contract';
import { shortDigest } from '../../../../../../src/base/shared/attachments/seen-files';
import { ApprovedValues } from '../../../approval/approved-values';
import { peopleIn, textOf } from '../../../approval/history-text';
import { to } from '../../../frame/destinations';
import { useNavigation } from '../../../frame/navigation';
import { type PeopleNames, usePeople } from '../../../people/people';
import { traceTexts as texts } from '../../../texts/changes';
import { formatDay, formatInstant } from '../../../ui/dates';
import { Fold } from '../../../ui/fold';
import { dateFormat } from '../../../ui/locale';
import { Detail } from '../../history/detail';
import { recipientLabel, resultLineOf, surfaceLabel, typeOf } from '../../history/labels';
import type { Chain, TimelineStep } from './steps';
import styles from './trace.module.css';

/** `marked` is the correlation ID that the user searched for. */
type Props = { title: string; chains: readonly Chain[]; namesSubjects?: boolean; marked?: string; showsIds: boolean };

const formatTime = dateFormat({ timeStyle: 'medium' });

export function Path({ title, chains, namesSubjects = false, marked, showsIds }: Props): ReactElement {
  const { goTo } = useNavigation();
  const people = usePeople(chains.flatMap(({ steps }) => steps.flatMap(peopleOf)));
  const linkTo = (q: string | undefined, label: string): ReactElement =>
    q === undefined ? (
      <span>{label}</span>
    ) : (
      <button type="button" className="link" onClick={() => goTo(to.history('timeline', { q }).route)}>
        {label}
      </button>
    );
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      {chains.map(({ id, at, correlation, subject, steps }, index) => (
        <article key={id} className={styles.chain} aria-current={marked !== undefined && correlation === marked}>
          <header>
            {isNewDay(at, chains[index - 1]) && <strong>{formatDay(at)}</strong>}
            {namesSubjects && subject && linkTo(subject.query, subject.name)}
            {showsIds && correlation && <small className="subtle">{texts.correlation(correlation)}</small>}
          </header>
          <ol>
            {steps.map((step) => (
              <li key={step.id} data-kind={kindOf(step)}>
                <time dateTime={new Date(step.at).toISOString()}>{formatTime(step.at)}</time>
                {'line' in step ? (
                  <Line line={step.line} people={people} showsIds={showsIds} />
                ) : (
                  <Message row={step.message} people={people} />
                )}
              </li>
            ))}
          </ol>
        </article>
      ))}
    </section>
  );
}

const isNewDay = (at: number, above: Chain | undefined): boolean =>
  above === undefined || formatDay(above.at) !== formatDay(at);

function kindOf(step: TimelineStep): string {
  if ('line' in step) return step.line.kind;
  return ['comment', 'property', 'change'].includes(step.message.surface) ? 'write' : 'message';
}

export function peopleOf(step: TimelineStep): readonly (string | undefined)[] {
  if ('message' in step) return [step.message.recipient];
  const { actor, from, to, text, grounds = [], approved = [] } = step.line;
  return [actor, from, to, ...peopleIn({ text: [text, ...grounds, ...approved].flat() })];
}

function Line({ line, people, showsIds }: { line: AuditLine; people: PeopleNames; showsIds: boolean }): ReactElement {
  const { kind, remark, grounds = [] } = line;
  return (
    <>
      <span className={styles.kind}>{texts.kinds[kind]}</span>
      <div>
        <p>{textOf(line, people)}</p>
        {remark && <blockquote>{remark}</blockquote>}
        <ApprovedValues lines={line.approved} people={people} />
        <p className="subtle">{factsOf(line, people, showsIds).filter(Boolean).join(' · ')}</p>
        {grounds.length > 0 && (
          <Fold title={texts.candidates(grounds.length)}>
            {grounds.map((text) => (
              <p key={JSON.stringify(text)} className="subtle">
                {textOf({ text }, people)}
              </p>
            ))}
          </Fold>
        )}
      </div>
    </>
  );
}

/** Mentions the rule only on lines where it made a decision. */
function factsOf(line: AuditLine, { nameOf }: PeopleNames, showsIds: boolean): readonly (string | false | undefined)[] {
  const { kind, actor, source, from, to, before, rule, grounds, content } = line;
  return [
    kind === 'setting' && actor && texts.by(nameOf(actor)),
    line.happenedAt !== undefined && texts.happenedAt(formatInstant(line.happenedAt)),
    source && texts.source(source),
    before && from !== to && texts.handOver(from && nameOf(from), to && nameOf(to)),
    grounds && rule?.name && texts.rule(rule.name, rule.version),
    content && rule?.name && texts.definition(rule.name, rule.version),
    content && !line.approved && (showsIds || content.version !== undefined) && contentText(content),
  ];
}

const contentText = ({ version, fingerprint }: NonNullable<AuditLine['content']>): string =>
  version === undefined ? texts.fingerprint(shortDigest(fingerprint, 12)) : texts.pageVersion(version);

function Message({ row, people }: { row: NotificationRow; people: PeopleNames }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <span className={styles.kind}>{surfaceLabel(row) || texts.kinds.message}</span>
      <div>
        <button type="button" className="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {(row.recipient ?? row.channel) ? texts.sentTo(typeOf(row), recipientLabel(row, people.nameOf)) : typeOf(row)}
        </button>
        <p className={row.status === 'dead' ? 'error' : 'subtle'}>{resultLineOf(row)}</p>
        {isOpen && <Detail rowKey={row.key} />}
      </div>
    </>
  );
}
