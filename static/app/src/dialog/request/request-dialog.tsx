import { type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import type { SubjectView } from '../../../../../src/app/contract';
import { useAnswer } from '../../api';
import { optionsOf } from '../../form/lists';
import { panelTexts } from '../../texts/panel';
import { requestTexts as texts } from '../../texts/request';
import { Answered, Outcome, Refusal } from '../../ui/feedback';
import { Tabs } from '../../ui/tab-list';
import { DialogForm } from '../dialog-form';
import type { DialogProps } from '../dialogs';
import { hasEntries } from './draft';
import { DirectFields } from './fields';
import { DefinitionFields } from './plan';
import styles from './request.module.css';
import { submitButtonProps } from './submit-button';
import { type RequestProps, type RequestState, useRequest } from './use-request';

const TABS = optionsOf(texts.tabs).map(({ value, label }) => ({ id: value, label }));

export const RequestDialog = (props: DialogProps<'start'>): ReactElement =>
  'view' in props ? <RequestForm {...props} /> : <LoadedForm {...props} />;

function LoadedForm(props: Omit<RequestProps, 'view'>): ReactElement {
  const { pageId, close } = props;
  const list = useAnswer('approvals/list', { pageId });
  // Keeps the first view, because a reload that is refused would remove the form and everything in it.
  const first = useRef<SubjectView>();
  if (list.data?.ok) first.current ??= list.data.value;
  const view = first.current;
  if (view && (view.allowsDirect || view.definitions.length > 0)) return <RequestForm {...props} view={view} />;
  // The submit button already takes its room, or it would appear where Cancel was.
  return (
    <DialogForm title={texts.title} confirm={texts.send} isReady={false} close={close}>
      <Answered query={list} what={texts.loading.form}>
        {({ kind }) => (
          <>
            <strong>{panelTexts.noDefinition[kind]}</strong>
            <p>{panelTexts.noDefinitionHint}</p>
          </>
        )}
      </Answered>
    </DialogForm>
  );
}

function RequestForm(props: RequestProps): ReactElement {
  const { view, close } = props;
  const request = useRequest(props);
  const { draft, edit, errors, fields, refusals, running, repeated, preview, run, start, send } = request;
  const isDirect = draft.tab === 'people';
  // biome-ignore lint/correctness/useExhaustiveDependencies: the focus moves after a refusal, but not after an edit.
  useEffect(() => {
    const [first = ''] = ['definitionId', ...fields].filter((field) => errors[field] !== undefined);
    const input = document.getElementById(first);
    input?.focus();
    input?.closest('.field')?.scrollIntoView({ block: 'nearest' });
  }, [refusals]);

  const body = isDirect ? (
    <DirectFields request={request} />
  ) : (
    <DefinitionFields request={request} definitions={view.definitions} />
  );
  const openTab = (tab: string): void =>
    edit((present) => ({ ...present, tab: tab === 'people' ? tab : 'definition' }));
  return (
    <DialogForm
      title={texts.title}
      subtitle={subjectLine(view)}
      {...submitButtonProps({
        isRunning: running !== undefined,
        isRepeat: repeated !== undefined,
        isPending: !isDirect && preview.isLoading,
        run,
      })}
      // The product takes a moment to close the dialog, and another click meanwhile would start a second approval.
      isSending={start.isPending || start.data?.ok === true}
      send={running === undefined ? send : () => close({ approvalId: running.id })}
      hasEntries={hasEntries(draft)}
      close={close}
    >
      <div className={styles.form}>
        {view.allowsDirect && view.definitions.length > 0 ? (
          <Tabs label={texts.tabsLabel} tabs={TABS} open={draft.tab} onOpen={openTab}>
            {body}
          </Tabs>
        ) : (
          body
        )}
        <Problems request={request} />
      </div>
    </DialogForm>
  );
}

function subjectLine({ subject }: SubjectView): string | undefined {
  if (subject === undefined) return undefined;
  const { key, title, version } = subject;
  return version === undefined ? `${key} ${title}` : texts.pageVersion(title, version);
}

/** Shows one form-level problem, from the last attempt or else from the dry run. */
function Problems({ request: { draft, fields, running, preview, start } }: { request: RequestState }): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const hasFailed = start.isError || start.data?.ok === false;
  const refusal = preview.data?.ok === false ? preview.data.error : undefined;
  const hasProblem = hasFailed || refusal !== undefined;
  useEffect(() => {
    if (hasProblem && place.current?.hasChildNodes()) place.current.scrollIntoView({ block: 'nearest' });
  }, [hasProblem]);

  function content(): ReactNode {
    if (hasFailed) return <Outcome change={start} what={texts.failed} inputs={fields} />;
    if (refusal !== undefined) return <Refusal reason={refusal} />;
    // A direct request is complete without its dry run, which only adds warnings.
    if (draft.tab === 'people' || draft.definition === undefined || running !== undefined) return null;
    return (
      <Answered query={preview} what={texts.loading.plan}>
        {() => null}
      </Answered>
    );
  }
  return <div ref={place}>{content()}</div>;
}
