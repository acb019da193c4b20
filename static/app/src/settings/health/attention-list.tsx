import Button from '@atlaskit/button/new';
import { type ReactElement, type ReactNode, useState } from 'react';
import { openTab, useChange } from '../../api';
import { useOpen } from '../../frame/app-link';
import { useNavigation } from '../../frame/navigation';
import { healthTexts } from '../../texts/health';
import { historyTexts } from '../../texts/history';
import { formatInstant } from '../../ui/dates';
import { Outcome } from '../../ui/feedback';
import { OutsideLink } from '../../ui/outside-link';
import { ResendDialog } from '../history/replay';
import type { AttentionItem } from './attention-item';
import { ConfirmDeletion } from './confirm-deletion';
import styles from './health.module.css';

const texts = healthTexts.attention;

type Props = { title: string; items: readonly AttentionItem[] };

export const AttentionList = ({ title, items }: Props): ReactNode =>
  items.length > 0 && (
    <section className={styles.attention}>
      <h2 className="label">{title}</h2>
      <ul>
        {items.map((item) => (
          <Item key={item.id} {...item} />
        ))}
      </ul>
    </section>
  );

function Item({
  title,
  context,
  since,
  text,
  remedy,
  subjects,
  link,
  refusal,
  emailedFrom,
  lost = [],
}: AttentionItem): ReactElement {
  const facts = [context, since && texts.since(formatInstant(since))].filter(Boolean).join(' · ');
  return (
    <li>
      <div>
        <h3>{title}</h3>
        <p className="secondary">
          {text} {remedy}
        </p>
        {subjects && <Subjects subjects={subjects} />}
        {facts === '' ? null : <p className="subtle">{facts}</p>}
      </div>
      {refusal && <Dismiss refusal={refusal} />}
      {emailedFrom !== undefined && <SendToSlack from={emailedFrom} />}
      {lost.length > 0 && <ConfirmDeletion entries={lost} />}
      {link && <OpenButton title={title} link={link} />}
    </li>
  );
}

function Dismiss({ refusal }: Required<Pick<AttentionItem, 'refusal'>>): ReactElement {
  const dismiss = useChange('health/dismiss-refusal', { updates: 'health/services' });
  return (
    <>
      <Outcome change={dismiss} what={texts.notDismissed} />
      <Button appearance="subtle" isLoading={dismiss.isPending} onClick={() => dismiss.mutate(refusal)}>
        {texts.dismiss}
      </Button>
    </>
  );
}

function SendToSlack({ from }: { from: number }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{historyTexts.replay.emailed.open}</Button>
      {isOpen && <ResendDialog which="emailed" filter={{ from }} close={() => setOpen(false)} />}
    </>
  );
}

const MAX_SUBJECTS = 5;

const Subjects = ({ subjects }: Required<Pick<AttentionItem, 'subjects'>>): ReactElement => (
  <p className={styles.subjects}>
    {subjects.slice(0, MAX_SUBJECTS).map(({ id, label, url }) => (
      <OutsideLink key={id} label={label} url={url} />
    ))}
    {subjects.length > MAX_SUBJECTS ? texts.more(subjects.length - MAX_SUBJECTS) : null}
  </p>
);

function OpenButton({ title, link }: Required<Pick<AttentionItem, 'title' | 'link'>>): ReactElement {
  const { goTo } = useNavigation();
  const open = useOpen();
  if ('to' in link) return <Button onClick={() => open(link.to)}>{link.label}</Button>;
  if ('route' in link) return <Button onClick={() => goTo(link.route)}>{link.label}</Button>;
  return (
    <Button aria-label={texts.openNamed(title)} onClick={() => openTab(link.url)}>
      {texts.open}
    </Button>
  );
}
