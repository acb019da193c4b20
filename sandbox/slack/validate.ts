import { isObject } from '../json';
import { NotEmulatedError } from '../twin';
import { type Arguments, hasArgument, structureOf, textOf } from './arguments';
import { checkBlocks, checkHome, checkModal } from './blocks';
import { refusalOf, SlackRefusal } from './refusal';

const MAX_CHARS = 100_000;

/** https://docs.slack.dev/reference/methods/blocks.validate */
export function validateBlocks(args: Arguments, moreProblems: readonly string[]): void {
  const [name = '', ...others] = ['blocks', 'message', 'view'].filter((each) => hasArgument(args, each));
  const content = structureOf(args, name);
  if (content === undefined || others.length > 0 || (textOf(args, name) ?? '').length > MAX_CHARS)
    throw refusalOf('invalid_arguments', ['must provide exactly one of `blocks`, `view`, or `message`']);
  if (name === 'message') throw new NotEmulatedError('slack blocks.validate argument message');

  let ids = 0;
  const checkView = isObject(content) && content.type === 'home' ? checkHome : checkModal;
  const checked = (name === 'view' ? checkView : checkBlocks)(content, (prefix) => `${prefix}${ids++}`);
  const errors = (checked.ok ? moreProblems : checked.problems).map((problem) => {
    const [, message, pointer] = /^(.*) \[json-pointer:(.*)\]$/s.exec(problem) ?? [];
    return { code: 'failed_constraint', message, pointer };
  });
  if (errors.length > 0) throw new SlackRefusal(`invalid_${name}`, { errors });
}

/** What Slack objects to while the assumption `blocks` is broken. */
export const headerProblems = (args: Arguments): readonly string[] =>
  [structureOf(args, 'blocks')]
    .flat()
    .flatMap((block, index) =>
      isObject(block) && block.type === 'header'
        ? [`unsupported type: header [json-pointer:/blocks/${index}/type]`]
        : [],
    );
