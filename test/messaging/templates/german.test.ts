import { expect, it } from 'vitest';
import { previewOf } from '../../../src/features/template-editor/preview';
import { listTemplates } from '../../../src/features/template-editor/services';
import { variablesOf } from '../../../src/messaging/templates/catalog';
import { lint } from '../../../src/messaging/templates/lint';
import { START } from '../../support/fake-ports';
import { givenApp } from '../../support/given-app';

const MAIN = (await listTemplates(givenApp().app.services)).filter(({ main }) => main);

const ITEM = '{{#isPage}}die Seite{{/isPage}}{{^isPage}}den Vorgang{{/isPage}}';
const BY_DUE = '{{#due}} bis {{due}}{{/due}}';

const GERMAN: Readonly<Record<string, string>> = {
  'approval.request': `{{requester}} bittet${BY_DUE} um Freigabe für ${ITEM}.{{#approvals}} {{approvals}} von {{needed}} liegen vor.{{/approvals}}`,
  'approval.request-again': `Bitte prüfe ${ITEM}${BY_DUE} erneut.`,
  'approval.request-external': `{{requester}} bittet${BY_DUE} um Ihre Entscheidung.`,
  'approval.reminder': `Seit {{since}} offen. Bitte {{#isVote}}abstimmen{{/isVote}}{{^isVote}}entscheiden{{/isVote}}.`,
  'approval.changes-requested': '{{person}} wünscht Änderungen.',
  'approval.approved': '{{#deciders}}Freigegeben von {{deciders}}.{{/deciders}}{{^deciders}}Freigegeben.{{/deciders}}',
  'approval.rejected': 'Abgelehnt von {{deciders}}.',
  'approval.outdated': `Jemand hat ${ITEM} geändert. <{{url}}|Neu starten>`,
  'assignment.offer': 'Bitte {{name}} bis {{due}} annehmen.',
  'assignment.escalation': '{{#allBusy}}Alle sind belegt.{{/allBusy}} Bitte jemanden aus {{pool}} wählen.',
  'on-call.shift-started': 'Bis {{until}}, danach übernimmt {{next}}.',
  'digest.daily': 'Offen: {{total}}. Eigene Anfragen: {{startedTotal}}.',
};

const ENGLISH = /\b(and|or|of|others|work item|page|colleague|approvals?|\d+ [A-Z][a-z]{2} \d{4}|[AP]M)\b/;

it('has twelve main messages', () => {
  expect(MAIN.map(({ id }) => id).sort()).toEqual(Object.keys(GERMAN).sort());
});

it.each(MAIN)('writes $id in German without English words', (template) => {
  const text = { label: 'Hinweis', body: GERMAN[template.id] ?? '', language: 'de' };
  expect(lint(template, text)).toEqual([]);
  expect(variablesOf(template).filter(({ name, isEnglish }) => isEnglish && text.body.includes(`{{${name}}}`))).toEqual(
    [],
  );

  for (const { body } of previewOf({ template, text, scene: { at: START } }).messages) {
    expect(body.flatMap((line) => line.map((run) => run.text)).join('')).not.toMatch(ENGLISH);
  }
});
