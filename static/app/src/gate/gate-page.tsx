import SectionMessage from '@atlaskit/section-message';
import { workflowRules } from '@forge/jira-bridge';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Answer, GateChoice } from '../../../../src/app/contract';
import { ask, loadContext } from '../api';
import { gateTexts as texts } from '../texts/gate';
import { DefinitionField } from '../ui/definition-field';
import { Answered, Empty, Problem } from '../ui/feedback';
import { PauseNotice } from '../ui/pause-notice';
import styles from './gate.module.css';
import { parseRule, serializeRule } from './rule';

/** The definition that the saved rule refers to. The status is `gone` if it no longer exists. */
type SavedChoice = { status: 'none' } | { status: 'gone' } | { status: 'known'; definition: GateChoice };
type Gate = { isReadOnly: boolean; chosen: SavedChoice; definitions: readonly GateChoice[] };

/** Configures the workflow rule that allows a transition only when the work item is approved. */
export function GatePage() {
  // Loaded only once, so that a refetch does not overwrite an unsaved selection.
  const gate = useQuery({ queryKey: ['gate'], queryFn: loadGate, staleTime: Number.POSITIVE_INFINITY, gcTime: 0 });
  return (
    <main className={styles.gate}>
      <PauseNotice />
      <Answered query={gate} what={texts.what}>
        {({ isReadOnly, chosen, definitions }) =>
          isReadOnly ? <GateSummary chosen={chosen} /> : <GateForm chosen={chosen} definitions={definitions} />
        }
      </Answered>
    </main>
  );
}

async function loadGate(): Promise<Answer<Gate>> {
  const { rule } = await loadContext();
  const id = parseRule(rule.configuration);
  const answer = await ask('definitions/for-workflow', { chosen: id });
  if (!answer.ok) return answer;
  const { definitions, chosen: definition } = answer.value;
  const missing = id === undefined ? 'none' : 'gone';
  const chosen: SavedChoice = definition === undefined ? { status: missing } : { status: 'known', definition };
  return { ok: true, value: { isReadOnly: rule.entryPoint === 'view', chosen, definitions } };
}

/** Jira provides the Save button. This form tells Jira what to save. */
function GateForm({ chosen, definitions }: Omit<Gate, 'isReadOnly'>) {
  const [definition, setDefinition] = useState(chosen.status === 'known' ? chosen.definition : undefined);
  const rule = useRule(definition);
  if (definitions.length === 0) {
    return <Empty title={texts.none}>{texts.noneHint}</Empty>;
  }
  const gone = chosen.status === 'gone' ? texts.gone : undefined;
  return (
    <>
      <p>{texts.intro}</p>
      <DefinitionField
        definitions={definitions}
        chosen={definition}
        hint={gone}
        error={rule.wasRequested && definition === undefined ? texts.required : undefined}
        onChange={setDefinition}
      />
      <SpaceWarning space={definition?.space} />
      <p className="subtle">{texts.summaryField}</p>
      {definition?.archived === true ? <ArchivedWarning name={definition.name} /> : null}
      {rule.hasFailed ? <Problem what={texts.notConnected} retry={rule.retry} /> : null}
    </>
  );
}

/**
 * Registers a callback that gives Jira the selection. If the callback returns undefined, Jira saves nothing and keeps
 * its form open: https://developer.atlassian.com/platform/forge/custom-ui-jira-bridge/workflowRules/
 */
function useRule(definition: GateChoice | undefined) {
  const [wasRequested, setRequested] = useState(false);
  const [hasFailed, setFailed] = useState(false);
  const [attempt, setAttempt] = useState(1);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a retry must register the callback again.
  useEffect(() => {
    const getConfiguration = () => {
      setRequested(true);
      return definition === undefined ? undefined : serializeRule(definition);
    };
    // The cast is needed because the package's types don't let the callback return undefined, although Jira accepts it.
    workflowRules.onConfigure(getConfiguration as () => string).then(
      () => setFailed(false),
      () => setFailed(true),
    );
  }, [definition, attempt]);

  return { wasRequested, hasFailed, retry: () => setAttempt(attempt + 1) };
}

/** Summarizes the rule in the read-only view of a workflow. */
function GateSummary({ chosen }: { chosen: SavedChoice }) {
  if (chosen.status !== 'known') {
    return (
      <SectionMessage appearance="warning" title={texts.titles[chosen.status]}>
        <p>{texts.blocked}</p>
      </SectionMessage>
    );
  }
  const { name, description, archived, space } = chosen.definition;
  return (
    <>
      <p>{texts.summary(name)}</p>
      <p className="subtle">{description}</p>
      <SpaceWarning space={space} />
      {archived ? <ArchivedWarning name={name} /> : null}
    </>
  );
}

const SpaceWarning = ({ space }: Pick<GateChoice, 'space'>) =>
  space && (
    <SectionMessage appearance="warning" title={texts.owned(space.key)}>
      <p>{texts.ownedHint}</p>
    </SectionMessage>
  );

const ArchivedWarning = ({ name }: { name: string }) => (
  <SectionMessage appearance="warning" title={texts.archived(name)}>
    <p>{texts.archivedHint}</p>
  </SectionMessage>
);
