import { stepLabel } from '../../../../src/base/shared/steps/step-names';

export const dryRunTexts = {
  title: 'What would happen',
  cannotStart: 'This approval can’t start now',
  stuck: 'This approval would get stuck',
  stuckHint: 'An admin can correct the definition first, or add an approver after the start.',
  step: (name: string) => `Step ${stepLabel(name)}`,
  asks: (asks: string, quorum: string, where: string) => `Asks ${asks} · ${quorum} · ${where}`,
  cannotOpen: 'Can’t open it yet. Give them access, or choose another approver.',
  delegates: (names: string) => `${names} can decide too`,
  reachedBy: {
    'slack-message': 'Direct message',
    'slack-channel': 'Channel',
    email: 'Email',
    nobody: 'No Slack user or email address',
  },
  reminder: (when: string) => `Reminder ${when}`,
  escalation: (name: string, when: string) => `Escalates to ${name} ${when}`,
};
