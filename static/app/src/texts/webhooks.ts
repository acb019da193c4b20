import { formatNumber } from '../ui/locale';
import { plural } from './plural';

type Count = { count: number; isCut: boolean };

const someEvents = ({ count, isCut }: Count): string =>
  `${isCut ? 'at least ' : ''}${plural(count, '# event', '# events')}`;

export const webhooksTexts = {
  tabs: { label: 'API and webhooks', api: 'Web API', webhooks: 'Webhooks' },
  health: {
    title: (name: string) => `The webhook ${name} is failing`,
    missed: (name: string, missed: Count) => `The webhook ${name} didn’t get ${someEvents(missed)}`,
    open: 'Open webhooks',
  },
  what: 'webhooks',
  intro: 'Baton posts signed events to your systems, and keeps trying for three days if one is down.',
  add: 'Add webhook',
  full: (max: number) => `A site can have ${max} webhooks. To add another, delete one.`,
  empty: 'No webhooks yet',
  emptyHint: 'Add one to start a deployment when a release is approved, or to report who accepted which work item.',
  grant: (name: string) => `Events for the webhook “${name}”`,
  notGranted: {
    declined: (host: string) => `Baton may not send to ${host} yet. Try again, and allow it when Jira asks.`,
    invalid: (host: string) =>
      `Atlassian refused ${host} (error 400). Check the URL. If it’s right, Baton has reached the limit of 10 allowed groups of hosts: delete a webhook first.`,
    unusable: (host: string) =>
      `Atlassian says that ${host} is invalid or already listed (error 422). Use a public host name, or remove its entry under Connected apps in Atlassian Administration.`,
    forbidden: (host: string) =>
      `Atlassian didn’t let you allow ${host}. Try again in a minute. If it fails again, ask a site admin: it takes admin rights, and the feature may be off for Baton.`,
    down: (host: string) => `Atlassian couldn’t save the permission for ${host}. Try again in a few minutes.`,
    unknown: (host: string, detail: string) => `Jira didn’t allow ${host}: “${detail}”. Try again.`,
  },

  form: {
    edit: (name: string) => `Edit ${name}`,
    save: 'Save',
    name: 'Name',
    url: 'URL',
    example: 'https://hooks.example.com/baton',
    urlHint: 'Jira asks you to allow a new host.',
    events: 'Events',
    noEvents: 'Choose at least one event.',
    access: 'Events have no titles or comments, and are sent only for work items and pages that you can see.',
    failed: 'Couldn’t save the webhook',
  },

  states: {
    blocked: 'Host not allowed',
    paused: 'Paused',
    failing: 'Failing',
    missed: 'Missed events',
    working: 'Working',
    unused: 'Nothing sent yet',
  },
  events: (count: number) => plural(count, '# event type', '# event types'),
  owner: (name: string) => `Sees what ${name} can see`,
  lastSent: (time: string) => `Last sent ${time}`,
  withheld: (time: string) =>
    `Baton held back events about work items or pages that the webhook’s admin couldn’t open, most recently on ${time}.`,
  showWithheld: 'Show these events',
  missed: (missed: Count) => `This webhook didn’t get ${someEvents(missed)}.`,
  resendOrDismiss: 'Resend or dismiss each event in History.',
  showMissed: 'Show failed events',
  failure: (time: string, reason: string) => `Failing since ${time}. ${reason}`,
  blocked: 'Events fail until you allow the host. Then resend them from History.',
  paused: 'Events wait for up to three days. After that, you can resend them from History.',
  waiting: ({ count, isCut }: Count) =>
    isCut ? `At least ${formatNumber(count)} events waiting` : plural(count, '# event waiting', '# events waiting'),

  allow: 'Allow and test',
  test: 'Send test event',
  tested: (name: string) => `${name} received the test event`,
  testFailed: 'Couldn’t send the test event',
  edit: 'Edit',
  pause: 'Pause',
  resume: 'Resume',
  history: 'Show in History',
  changeFailed: 'Couldn’t change the webhook',

  secret: {
    title: (name: string) => `Copy the secret of ${name}`,
    label: 'Signing secret',
    hint: 'Baton shows it only now. Your receiver checks each event with it, using any Standard Webhooks library.',
    done: 'I’ve copied it',
  },
  replace: {
    action: 'Replace secret',
    title: (name: string) => `Replace the secret of ${name}?`,
    hint: 'For 24 hours, Baton signs with the old and the new secret. Give your receiver the new one by then.',
  },
  remove: {
    action: 'Delete',
    title: (name: string) => `Delete ${name}?`,
    hint: 'Events that are still waiting won’t be sent. To keep them, pause the webhook instead.',
    done: (name: string) => `Deleted ${name}`,
  },
};
