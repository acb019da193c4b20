import type { ReactElement } from 'react';
import type { PersonalDataView } from '../../../../../src/app/contract';
import { healthTexts } from '../../texts/health';
import { formatDay } from '../../ui/dates';
import { Refusal } from '../../ui/feedback';

const texts = healthTexts.personalData;

export const PersonalData = ({ report: { last, isOverdue } }: { report: PersonalDataView }): ReactElement => (
  <section className="card">
    <div className="card-title">
      <h2>{texts.title}</h2>
    </div>
    <p className="subtle">{texts.rule}</p>
    <p>
      {last === undefined ? texts.none : texts.finished(formatDay(last.finishedAt))}{' '}
      {last?.reported === undefined ? null : texts.counts(last.reported, last.closed ?? 0)}
    </p>
    {last?.refused ? <Refusal reason={texts.refused(last.refused)} /> : null}
    {isOverdue ? <Refusal reason={texts.overdue} /> : null}
  </section>
);
