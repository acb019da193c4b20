import { type ReactElement, useState } from 'react';
import { allApprovalsTexts } from '../../texts/all-approvals';
import { DateField } from '../../ui/date-field';
import { startOf } from '../../ui/days';
import { FormDialog } from '../../ui/form-dialog';
import type { ListScope } from '../address';
import type { Period } from './export';

const texts = allApprovalsTexts.period;

type Props = { scope: ListScope; onExport: (period: Period) => void; close: () => void };

/** Undefined for an incomplete date. A year before 1970 is one that is still being typed. */
function midnightOf(day: string | null, daysLater = 0): number | undefined {
  const at = startOf(day ?? '', daysLater);
  return at !== undefined && at >= 0 ? at : undefined;
}

/** Asks for the first and the last day of an export. It proposes the last calendar year, which auditors ask for. */
export function PeriodDialog({ scope, onExport, close }: Props): ReactElement {
  const lastYear = new Date().getFullYear() - 1;
  const [firstDay, setFirstDay] = useState<string | null>(`${lastYear}-01-01`);
  const [lastDay, setLastDay] = useState<string | null>(`${lastYear}-12-31`);
  const [wasSubmitted, setSubmitted] = useState(false);
  const [from, end] = [midnightOf(firstDay), midnightOf(lastDay, 1)];
  const isReversed = from !== undefined && end !== undefined && end <= from;

  function errorOf(at: number | undefined, otherwise?: string): string | undefined {
    if (!wasSubmitted) return undefined;
    return at === undefined ? texts.enterDate : otherwise;
  }

  function send(): void {
    setSubmitted(true);
    if (from === undefined || end === undefined || isReversed) return;
    close();
    onExport({ from, to: end - 1 });
  }

  return (
    <FormDialog title={texts.title} confirm={texts.confirm} send={send} close={close}>
      <p>{texts.selects}</p>
      <DateField label={texts.firstDay} value={firstDay} onChange={setFirstDay} error={errorOf(from)} isRequired />
      <DateField
        label={texts.lastDay}
        hint={texts.timeZone(new Intl.DateTimeFormat().resolvedOptions().timeZone)}
        value={lastDay}
        onChange={setLastDay}
        error={errorOf(end, isReversed ? texts.reversed : undefined)}
        isRequired
      />
      {scope.definition === undefined ? null : <p>{texts.oneDefinition}</p>}
      {scope.space === undefined ? null : <p>{texts.oneSpace}</p>}
    </FormDialog>
  );
}
