import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import type { PoolInput, PoolView } from '../../../../../src/assignments/settings/contract';
import { query, replaceAnswer, useChangeOnce } from '../../api';
import type { Back } from '../../editor/back-link';
import { useBase } from '../../editor/base';
import { EditorFrame } from '../../editor/editor-frame';
import { NotEditable, Opened } from '../../editor/opened';
import { localHours } from '../../form/calendar-hours';
import { focusPath } from '../../form/fields';
import form from '../../form/form.module.css';
import { type FormPart, isSame, remainingFaults } from '../../form/part';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { poolsPageTexts, poolTexts, poolFormTexts as texts } from '../../texts/pools';
import { FormDialog } from '../../ui/form-dialog';
import { Effects, effectsIn } from './effects';
import { directMemberIds, newPool, withEntryFor } from './pool-draft';
import { MemberFields, PoolFields } from './pool-fields';
import { POOL_READS } from './pool-reads';

const ALL_POOLS: Back = { label: poolsPageTexts.title, route: to.pools().route };

export function NewPoolEditor(): ReactElement {
  const heading = { title: texts.newTitle, back: ALL_POOLS };
  return (
    <Opened {...heading} query={query('pools/list', {})} what={poolsPageTexts.what}>
      {({ mayCreate }, reopen) =>
        mayCreate ? (
          <Editor {...heading} initial={newPool(localHours())} reopen={reopen}>
            {(part) => <PoolFields part={part} />}
          </Editor>
        ) : (
          <NotEditable {...heading} reason={texts.onlyAdmins} />
        )
      }
    </Opened>
  );
}

/** Edits a pool or, with `member`, that person's skills and limits in it. */
export function PoolEditor({ id, member }: { id: string; member?: string }): ReactElement {
  const { nameOf } = usePeople([member]);
  return (
    <Opened title={poolTexts.edit} back={ALL_POOLS} query={query('pools/get', { id })} what={poolTexts.what}>
      {(pool, reopen) => {
        const { name, draft, members, skills, space } = pool;
        const title = member === undefined ? poolTexts.editTitle(name) : poolTexts.memberTitle(nameOf(member), name);
        const heading = { title, back: { label: name, route: to.pool(id).route } };
        if (draft === undefined) return <NotEditable {...heading} reason={texts.onlyLead} />;
        if (member !== undefined && !members.some((each) => each.id === member))
          return <NotEditable {...heading} reason={texts.notMember} />;
        return (
          <Editor {...heading} saved={pool} initial={member ? withEntryFor(draft, member) : draft} reopen={reopen}>
            {(part) =>
              member ? (
                <MemberFields part={part} id={member} skills={skills} />
              ) : (
                <PoolFields part={part} isOfSpace={space !== undefined} />
              )
            }
          </Editor>
        );
      }}
    </Opened>
  );
}

type Props = {
  title: string;
  back: Back;
  /** Undefined for a new pool. */
  saved?: Pick<PoolView, 'id' | 'version'>;
  initial: PoolInput;
  reopen: () => void;
  children: (part: FormPart<PoolInput>) => ReactNode;
};

/** The effects that a save over `version` would have. */
type Question = { title: string; effects: readonly string[]; version?: number };

/** Edits some fields of a pool, and saves the whole pool. */
function Editor({ title, back, saved, initial, reopen, children }: Props): ReactElement {
  const { leave } = useNavigation();
  const [pool, setPool] = useState(initial);
  const [base, rebase] = useBase(initial, ({ id }: PoolView) => leave(to.pool(id).route));
  const stored = base.stored ?? saved;
  const [showsFaults, setShowsFaults] = useState(true);
  const [question, setQuestion] = useState<Question>();
  const people = usePeople([initial.lead || undefined, ...directMemberIds(initial)]);
  const save = useChangeOnce('pools/save', { done: ({ name }) => texts.saved(name), outdates: POOL_READS });
  const found = save.data?.ok === false ? save.data.faults : undefined;
  const faults = remainingFaults(found ?? [], save.variables?.pool, pool);
  useEffect(() => void focusPath('name'), []);

  function showAnswer(answer: Answer<PoolView>, version: number | undefined): void {
    setQuestion(!answer.ok && answer.effects ? { title: answer.error, effects: answer.effects, version } : undefined);
    if (answer.ok) {
      replaceAnswer(query('pools/get', { id: answer.value.id }).queryKey, answer);
      rebase(pool, answer.value);
    } else if (answer.faults !== undefined) setShowsFaults(focusPath(answer.field ?? ''));
  }

  const send = (version = stored?.version, confirmed?: readonly string[]): void =>
    save.mutate(
      { id: stored?.id, version, pool, confirmed },
      { onSuccess: (answer) => showAnswer(answer, version), onError: () => setQuestion(undefined) },
    );
  // Being asked to confirm isn't a failure.
  const change = effectsIn(save.data) === undefined ? save : { ...save, data: undefined };

  return (
    <EditorFrame
      title={title}
      back={back}
      isUnsaved={!isSame(base.draft, pool)}
      save={{ label: stored ? undefined : texts.create, change, send, failed: texts.failed, showsFaults }}
      afterSave={base.close}
      discard={saved ? reopen : (base.close ?? reopen)}
    >
      <div className={form.narrow}>{children({ path: '', value: pool, faults, people, onChange: setPool })}</div>
      {question && (
        <FormDialog
          title={texts.confirmTitle(pool.name)}
          confirm={texts.saveAnyway}
          appearance="warning"
          width="medium"
          isSending={save.isPending}
          send={() => send(question.version, question.effects)}
          close={() => setQuestion(undefined)}
        >
          <Effects title={question.title} effects={question.effects} />
        </FormDialog>
      )}
    </EditorFrame>
  );
}
