import { describe, expect, it } from 'vitest';
import { parseAdf } from '../../../sandbox/atlassian/adf';
import { type RichTextInline, richText } from '../../../sandbox/slack/rich-text';
import { formatUtc } from '../../../src/base/time/instant';
import { previewOf } from '../../../src/features/template-editor/preview';
import { plainText } from '../../../src/messaging/delivery/history/plain-text';
import { changeLines } from '../../../src/messaging/templates/changes';
import { renderComment, renderMention } from '../../../src/messaging/templates/comment';
import { compose } from '../../../src/messaging/templates/content';
import { renderMail } from '../../../src/messaging/templates/mail';
import { bodyAsHtml, bodyAsText } from '../../../src/messaging/templates/mail-body';
import { parseMarkup } from '../../../src/messaging/templates/markup';
import { plainFormat } from '../../../src/messaging/templates/phrase';
import { renderSlackMessage } from '../../../src/messaging/templates/slack';
import { RITA } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { OWN_URL, problemsOf, readerOf, requestWith } from './given-text';

const request = requestWith({ task: 'Water', requester: RITA });
const format = plainFormat(readerOf('').people, formatUtc);
const inEmail = (body: string) => compose(request, readerOf(body), 'email').body;

/** Text as it is, and every other element or style as `[what detail]`. */
function describeElement(element: RichTextInline): string {
  if (element.type !== 'text')
    return `[${Object.values(element)
      .filter((each) => typeof each === 'string')
      .join(' ')}]`;
  return element.style ? `[${Object.keys(element.style).join(' ')} ${element.text}]` : element.text;
}

function inSlack(body: string, content = request): string {
  const block = renderSlackMessage(content, readerOf(body)).blocks.find(({ type }) => type === 'rich_text');
  return richText
    .parse(block)
    .elements.map((each) => {
      const text = each.type === 'rich_text_list' ? '' : each.elements.map(describeElement).join('');
      return each.type === 'rich_text_section' ? text : `{${each.type.replace('rich_text_', '')} ${text}}`;
    })
    .join('');
}

describe('a text that an admin types', () => {
  it.each([
    ['Hello\n\nPlease decide.', 'Hello\n\nPlease decide.', 'Hello\n\nPlease decide.'],
    ['\r\n*Hello*\r\n \r\n\r\nOne\r\nTwo\r\n', '[bold Hello]\n\nOne\nTwo', 'Hello\n\nOne\nTwo'],
    ['One\n{{#due}}By {{due}}{{/due}}\n{{comment}}\nTwo', 'One\nTwo', 'One\nTwo'],
    ['One\n\n{{#due}}\nBy {{due}}\n{{/due}}\n\nTwo', 'One\n\nTwo', 'One\n\nTwo'],
    ['> *Policy*\n>{{task}}\nThanks', '{quote [bold Policy]\nWater}Thanks', '> Policy\n> Water\n\nThanks'],
    ['&gt; From an export', '{quote From an export}', '> From an export'],
    ['Note\n>>> One\nTwo', 'Note{quote One\nTwo}', 'Note\n\n> One\n> Two'],
    [
      '```\nif *a*:\n\n  @here {{task}}\n```',
      '{preformatted if *a*:\n\n  @here Water}',
      '    if *a*:\n\n      @here Water',
    ],
    ['Run ```make all``` first', 'Run{preformatted make all}first', 'Run\n\n    make all\n\nfirst'],
    ['```ask {{requester}} &amp; go```', '{preformatted ask Rita & go}', '    ask Rita & go'],
    ['`curl https://a.example/{{name}}`', '[code curl https://a.example/SHOP-1]', 'curl https://a.example/SHOP-1'],
    [':warning: *Urgent*', '[emoji warning] [bold Urgent]', '⚠️ Urgent'],
    ['_Done :white_check_mark:_', '[italic Done ][emoji white_check_mark]', 'Done ✅'],
    [':+1::skin-tone-3::tada:', '[emoji +1::skin-tone-3][emoji tada]', '👍🎉'],
    ['Ship it :our-logo:', 'Ship it [emoji our-logo]', 'Ship it :our-logo:'],
    ['注意:warning:', '注意[emoji warning]', '注意⚠️'],
    ['R&amp;D, Q&A, &lt;b&gt;, &amp;lt;', 'R&D, Q&A, <b>, &lt;', 'R&D, Q&A, <b>, &lt;'],
    [
      '<https://a.example?a=1&amp;b=2|Q&amp;A>',
      '[link https://a.example?a=1&b=2 Q&A]',
      'Q&A (https://a.example?a=1&b=2)',
    ],
    ['<https://a.example|Open {{name}}>', '[link https://a.example Open SHOP-1]', 'Open SHOP-1 (https://a.example)'],
    ['<{{url}}|Open it>', `[link ${OWN_URL} Open it]`, `Open it (${OWN_URL})`],
    ['See {{url}}.', `See [link ${OWN_URL} ${OWN_URL}].`, `See ${OWN_URL}.`],
    [
      '(https://a.example/B_(c))',
      '([link https://a.example/B_(c) https://a.example/B_(c)])',
      '(https://a.example/B_(c))',
    ],
    ['“https://a.example”then', '“[link https://a.example https://a.example]”then', '“https://a.example”then'],
    ['See www.a.example.', 'See [link https://www.a.example www.a.example].', 'See www.a.example.'],
    ['<mailto:it@a.example|IT>', '[link mailto:it@a.example IT]', 'IT (it@a.example)'],
    ['IT <it@here.example>', 'IT <[link mailto:it@here.example it@here.example]>', 'IT <it@here.example>'],
    ['<#C0123|releases>', '[channel C0123]', '#releases (https://slack.com/app_redirect?channel=C0123)'],
    ['<#C0123|>', '[channel C0123]', 'a Slack channel (https://slack.com/app_redirect?channel=C0123)'],
    ['Ask <@U0123|Ben> or <@W0456>', 'Ask [user U0123] or [user W0456]', 'Ask @Ben or a colleague'],
    ['cc <!subteam^S0123|@support>', 'cc [usergroup S0123]', 'cc @support'],
    [
      '@here, <!channel> *@everyone*',
      '[broadcast here], [broadcast channel] [broadcast everyone]',
      '@here, @channel @everyone',
    ],
    ['<https://a.example|@here>', '[link https://a.example @here]', '@here (https://a.example)'],
    ['<!date^1798761600^{date}|January 1>', '[date {date} January 1]', 'January 1'],
    ['<!date^1^{date}^https://a.example|Then>', '[date {date} https://a.example Then]', 'Then (https://a.example)'],
    ['<tel:+15550100|Call>', '[link tel:+15550100 Call]', 'Call (+15550100)'],
    ['<tel:+15550100>', '[link tel:+15550100 +15550100]', '+15550100'],
    ['<slack://open|Slack>', '[link slack://open Slack]', 'Slack (slack://open)'],
    ['“*Soon*”, it’s _due_!', '“[bold Soon]”, it’s [italic due]!', '“Soon”, it’s due!'],
    ['_Set max_retry_count_ ~now~', '[italic Set max_retry_count] [strike now]', 'Set max_retry_count now'],
    ['*Run `make` now*', '[bold Run ][code make][bold  now]', 'Run make now'],
    ['* One\n  - Two', '* One\n\u00A0\u00A0- Two', '* One\n  - Two'],
  ])('renders %j in Slack and in a plain-text email', (body, slack, text) => {
    expect(problemsOf(body)).toEqual([]);
    expect(inSlack(body)).toBe(slack);
    expect(bodyAsText(inEmail(body), format).join('\n')).toBe(text);
    expect(parseAdf(renderComment(request, readerOf(body)))).toBeDefined();
  });

  it.each([
    'Set snake_case_name to 2*3*4',
    'From 10:30:00, at a ratio of 1:2:3 :)',
    '• One\n• Two\n1. Three',
    'Budget > 5,000 and < 10,000 -> ask <3',
    'About ~5 to ~10 minutes',
    'Price* in *.csv files\nRequired *',
    'Sign here: ________\n***',
    'Ask @ben in #general, or @channel-admins',
    'C:\\temp\\new_file, 100% [draft] (v2)',
  ])('leaves %j as typed', (body) => {
    expect(problemsOf(body)).toEqual([]);
    expect(inSlack(body)).toBe(body);
  });

  it.each([
    ['*Two\nlines*', 'a * without a matching one'],
    ['*Urgent *', 'a * without a matching one'],
    ['_{{task}}', 'a _ without a matching one'],
    ['Run `make', 'a ` without a matching one'],
    ['*:warning: Urgent', 'a * without a matching one'],
    ['```\nmake all', 'without a second ```'],
    ['~~Old~~', 'a double ~~'],
    ['## Summary', 'Markdown heading'],
    ['One<br>Two', 'HTML'],
    ['One&nbsp;two', 'has &nbsp;'],
    ['<https://a.example|Guide', 'broken link'],
    ['<https://a.example/my page|Guide>', 'broken link'],
    ['<www.a.example|Guide>', 'broken link'],
    ['<#general>', 'the channel’s ID'],
    ['<@ben>', 'a mention that Slack can’t read'],
    ['<!date^1^{date}^javascript:x|Then>', 'a date that Slack can’t read'],
    ['<tel:{{name}}|Call>', 'a variable in the address'],
    ['<!date^soon>', 'a date that Slack can’t read'],
    ['<@{{requester}}>', 'variable in a mention'],
    ['<@U0123|{{task}}>', 'variable in a mention'],
    ['<{{task}}|Open>', 'variable in the address'],
    ['<mailto:it@a.example?subject={{name}}|IT>', 'variable in the address'],
    ['https://a.example/{{#task}}{{task}}{{/task}}', 'variable in the address'],
    ['<{{url}}/{{task}}|Open>', 'variable in the address'],
    ['{{url}}?tab={{task}}', 'can’t add anything to {{url}}'],
    ['<{{url}}?tab=2|Open>', 'can’t add anything to {{url}}'],
  ])('refuses %j and says why', (body, problem) => {
    expect(problemsOf(body)).toEqual([expect.stringContaining(problem)]);
  });
});

it.each([
  [':{{task}}:', 'warning'],
  ['@{{task}}', 'here'],
  ['<!{{task}}>', 'channel'],
  ['<@{{task}}>', 'U0123'],
  ['&{{task}}', 'lt;'],
  ['{{task}} quote', '>'],
  ['*{{task}}', 'bold*'],
  ['```{{task}}', 'code```'],
  ['{{task}}@a.example', 'it'],
  ['<{{task}}|Open>', 'https://a.example'],
])('keeps %j as plain text even if the value %j would turn it into markup', (body, task) => {
  expect(inSlack(body, requestWith({ task }))).toBe(body.replace('{{task}}', task));
});

describe('a text with every kind of paragraph', () => {
  const body = ':warning: One\n<@U0123|Ben>\n\n<mailto:it@a.example|IT>\n> @here\n```\n<b>\n  {{task}}\n```';

  it('becomes HTML', () => {
    expect(bodyAsHtml(inEmail(body), format).map(({ markup }) => markup.replace(/ style="[^"]*"/, ''))).toEqual([
      '<p>⚠️ One<br>@Ben</p>',
      '<p><a href="mailto:it@a.example">IT</a></p>',
      '<blockquote><div dir="auto">@here</div></blockquote>',
      '<pre>&lt;b&gt;\n  Water</pre>',
    ]);
  });

  it('becomes a comment that mentions nobody', () => {
    expect(renderComment(request, readerOf(body)).content).toMatchObject([
      { type: 'paragraph', content: [{ text: '⚠️ One' }, { type: 'hardBreak' }, { text: '@Ben' }] },
      { type: 'paragraph', content: [{ text: 'IT', marks: [{ attrs: { href: 'mailto:it@a.example' } }] }] },
      { type: 'blockquote', content: [{ type: 'paragraph', content: [{ text: '@here' }] }] },
      { type: 'codeBlock', content: [{ text: '<b>\n  Water' }] },
    ]);
    expect(renderMention(request, readerOf(body))).toBe('⚠️ One @Ben IT (it@a.example) @here <b> Water');
  });

  it('is readable in the history', () => {
    expect(plainText(renderSlackMessage(request, readerOf(body)).blocks, () => 'Ben')).toContain(
      ':warning: One\n@Ben\n\nIT\n@here\n<b>\n  Water',
    );
  });

  it('keeps its blank lines, quotes and code in the preview', () => {
    const draft = { template: request.template, text: { label: 'Errand', body }, scene: { at: START } };
    const lines = previewOf(draft).messages[0]?.body ?? [];
    expect(lines.map(([first]) => first?.block ?? first?.text)).toEqual([
      '⚠️',
      '@Ben',
      undefined,
      'IT',
      'quote',
      'code',
      'code',
    ]);
  });
});

describe('a title', () => {
  it('shows emoji and entities, and drops formatting', () => {
    const label = ':rotating_light: *R&amp;D* {{task}}';
    expect(problemsOf('Text', label)).toEqual([]);
    expect(renderMail(requestWith({ task: ':x:' }), readerOf('Text', label)).subject).toBe('🚨 R&D :x:: SHOP-1 Merger');
  });

  it.each([
    ['@here Errand', 'links or mentions'],
    ['<https://a.example/docs|docs>', 'links or mentions'],
    [':our-logo: Errand', 'Paste the emoji itself'],
  ])('refuses %j and says why', (label, problem) => {
    expect(problemsOf('Text', label)).toEqual([expect.stringContaining(problem)]);
  });
});

it.each(['*a ', '<@', '`a', 'a_', ':a', 'https://(', 'www.-', '<https://a|', 'a@b-', ' ', '``', '_a* '])(
  'parses 50,000 characters of repeated %j within a second',
  (piece) => {
    const before = process.cpuUsage();
    parseMarkup(`${piece.repeat(50_000 / piece.length)}x`);
    expect(process.cpuUsage(before).user).toBeLessThan(1_000_000);
  },
);

it.each(['removed', 'added'] as const)('tells a screen reader which words of an email were %s', (mark) => {
  const pieces = [{ text: 'Parking is ' }, { text: 'not', mark }, { text: ' paid' }];
  const section = { heading: 'What changed', sentences: [], passages: [{ rank: 0, pieces }], notes: [] };
  const paragraphs = bodyAsHtml(changeLines([section], new Map()), format);

  expect(paragraphs.map(({ markup }) => markup.replace(/<.*?>/g, ''))).toContain(`Parking is [${mark}: not] paid`);
});
