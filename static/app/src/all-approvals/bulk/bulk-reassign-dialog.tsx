import { type ReactElement, useState } from 'react';
import type { ApprovalRow } from '../../../../../src/app/contract';
import { list } from '../../../../../src/base/shared/format';
import { SecondStepWarning } from '../../approval/second-step';
import type { PeopleNames } from '../../people/people';
import { PersonPicker } from '../../people/people-picker';
import type { ShownPerson } from '../../people/person';
import { bulkTexts } from '../../texts/all-approvals';
import { dialogTexts } from '../../texts/dialog';
import { SelectField } from '../../ui/field';
import { FormDialog } from '../../ui/form-dialog';
import { TextAreaField } from '../../ui/text-area-field';
import { shortNameOf } from './result-text';
import type { Bulk } from './use-bulk';

/** `preferred` is the approver in the list's filter. */
type Props = { rows: readonly ApprovalRow[]; bulk: Bulk; people: PeopleNames; preferred: string | undefined };

const texts = bulkTexts.dialog;
const MAX_REASON_CHARS = 500;
/** A special value meaning each approval's sole approver. It can't match a person's ID. */
const EACH = '*';

export function BulkReassignDialog({ rows, bulk, people, preferred }: Props): ReactElement {
  const { seatsIn } = bulk.rights;
  const seats = rows.flatMap(seatsIn);
  const holders = [...new Set(seats)];
  const [picked, setFrom] = useState(holders.find((id) => id === preferred));
  const [to, setTo] = useState<ShownPerson>();
  const [reason, setReason] = useState('');
  const [wasSubmitted, setSubmitted] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  const from = holders.length === 1 ? holders[0] : picked;
  const unlessGiven = (value: unknown, error: string) => (wasSubmitted && !value ? error : undefined);

  const options = holders.map((id) => ({
    value: id,
    label: texts.share(people.nameOf(id), seats.filter((each) => each === id).length, rows.length),
  }));
  const hasOneEach = rows.every((row) => seatsIn(row).length === 1);
  const isConfirming = bulk.doubled.length > 0;

  function send(): void {
    setSubmitted(true);
    if (from === undefined || to === undefined || reason.trim() === '') return;
    const fromOf = (row: ApprovalRow) => (from === EACH ? (seatsIn(row)[0] ?? from) : from);
    const reassignment = { fromOf, to, reason: reason.trim() };
    void (isConfirming ? bulk.confirmDoubled(reassignment) : bulk.reassign(reassignment).then(setRefusal));
  }

  return (
    <FormDialog
      title={texts.title(rows.length, rows.map(shortNameOf).join())}
      confirm={isConfirming ? dialogTexts.secondStep.confirm : texts.confirm}
      isSending={bulk.run?.isRunning}
      send={send}
      close={() => bulk.askToReassign(undefined)}
    >
      {isConfirming && to ? (
        <SecondStepWarning name={to.name} approvals={list(bulk.doubled.map(shortNameOf))} />
      ) : (
        <>
          {options.length === 1 ? (
            <p>
              <span className="label">{texts.from}</span>
              {options[0]?.label}
            </p>
          ) : (
            <SelectField
              label={texts.from}
              error={unlessGiven(from, texts.chooseFrom)}
              options={hasOneEach ? [{ value: EACH, label: texts.each }, ...options] : options}
              value={from}
              onChange={setFrom}
            />
          )}
          <PersonPicker
            label={texts.to}
            chosen={to}
            error={unlessGiven(to, dialogTexts.choosePerson) ?? refusal}
            onChange={(person) => {
              setTo(person);
              setRefusal(undefined);
            }}
          />
          <TextAreaField
            label={dialogTexts.reason}
            hint={dialogTexts.approver.reasonHint}
            error={unlessGiven(reason.trim(), dialogTexts.enterReason)}
            minimumRows={2}
            maxLength={MAX_REASON_CHARS}
            isRequired
            value={reason}
            onChange={setReason}
          />
        </>
      )}
    </FormDialog>
  );
}
