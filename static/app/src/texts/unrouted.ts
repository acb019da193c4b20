import { formatNumber } from '../ui/locale';
import { plural } from './plural';

const workItems = (count: number): string => plural(count, '# work item', '# work items');

export const unroutedTexts = {
  what: { count: 'the unassigned work', preview: 'the preview' },
  question(count: number, isCut: boolean, space: string) {
    const counted = plural(count, '# unassigned work item', '# unassigned work items');
    return `${isCut ? 'At least ' : ''}${counted} in ${space}: route ${count === 1 && !isCut ? 'it' : 'them'}?`;
  },
  neverRouted: (count: number, isCut: boolean, space: string) =>
    `${isCut ? 'At least ' : ''}${plural(count, `# older work item in ${space} was`, `# older work items in ${space} were`)} never routed.`,
  notRouted(count: number, isCut: boolean, space: string, routable: number) {
    const counted = plural(count, '# unassigned work item', '# unassigned work items');
    const offer = routable === 0 ? '' : ` You can route ${formatNumber(routable)} now.`;
    return `Baton isn’t routing ${isCut ? 'at least ' : ''}${counted} in ${space}.${offer}`;
  },
  reason: 'Baton routes only new work by itself. You’ll see who would get what before anything changes.',
  open: 'Preview routing…',
  held: (time: string) =>
    `Atlassian’s hourly API limit is nearly used up. Baton counts unassigned work again after ${time}.`,
  preview: {
    title: (space: string) => `Route unassigned work in ${space}`,
    hint: 'Based on the published rules and people’s load now. Baton leaves out work that someone unassigned.',
    none: 'These work items no longer need routing.',
    cut: 'There may be more. These are the most urgent ones, and you can route the rest afterward.',
    workItem: 'Work item',
    person: 'Goes to',
    showAll: (count: number) => `Show all ${formatNumber(count)}`,
    share: (name: string, count: number) => `${name}: ${formatNumber(count)}`,
    waiting: 'Would wait',
    confirm: (count: number) => (count === 0 ? 'Route' : `Route ${workItems(count)}`),
    failed: 'Couldn’t start routing',
  },
  progress: {
    label: (space: string) => `Routing in ${space}`,
    running: (done: number, total: number, space: string) =>
      `Routing in ${space}: ${formatNumber(done)} of ${workItems(total)}. You can leave this page.`,
    held: (time: string) => `Baton continues after ${time}, when Atlassian’s hourly API limit resets.`,
    done: (routed: number, space: string) => `Baton routed ${workItems(routed)} in ${space}.`,
    stopped: (routed: number, total: number, space: string) =>
      `Routing in ${space} stopped after ${formatNumber(routed)} of ${workItems(total)}.`,
    skipped: (count: number) => `${formatNumber(count)} no longer needed routing.`,
  },
};
