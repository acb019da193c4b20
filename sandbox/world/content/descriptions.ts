import type { Adf, AdfNode } from '../../atlassian/adf';
import { accountId, type WorkItem } from '../world';

type Inline = string | AdfNode;

const doc = (...content: AdfNode[]): Adf => ({ version: 1, type: 'doc', content });
const node = (type: string, content: readonly Inline[], attrs?: AdfNode['attrs']): AdfNode => ({
  type,
  ...(attrs && { attrs }),
  content: content.map((each) => (typeof each === 'string' ? { type: 'text', text: each } : each)),
});
const p = (...content: Inline[]): AdfNode => node('paragraph', content);
const heading = (text: string): AdfNode => node('heading', [text], { level: 3 });
const marked = (type: string, text: string): AdfNode => ({ type: 'text', text, marks: [{ type }] });
const at = (handle: string, name: string): AdfNode => ({
  type: 'mention',
  attrs: { id: accountId(handle), text: `@${name}` },
});
const panel = (panelType: string, ...content: Inline[]): AdfNode => node('panel', [p(...content)], { panelType });
const each = (type: string, texts: readonly string[]): AdfNode[] => texts.map((text) => node(type, [p(text)]));
const bullets = (...items: string[]): AdfNode => node('bulletList', each('listItem', items));
const table = (...rows: string[][]): AdfNode =>
  node(
    'table',
    rows.map((row, index) => node('tableRow', each(index === 0 ? 'tableHeader' : 'tableCell', row))),
  );

const PHOTO = { type: 'file', id: '7c1d52e8-30b6-4f19-a6c2-5e84d0b9f317', collection: '', alt: 'IMG_4821.jpg' };

/** By key. SHOP-1 is on the sandbox's first page, so it must stay short. */
export const DESCRIPTIONS: Readonly<Record<string, Partial<WorkItem>>> = {
  'SHOP-1': {
    attachments: ['rollback-plan.pdf'],
    description: doc(
      p('New payment page, tested on staging. Rollback plan is attached.'),
      panel('warning', 'We stop if more than ', marked('strong', '2%'), ' of payments fail.'),
    ),
  },
  'SHOP-2': {
    summary: 'Buy a second label printer for the warehouse',
    attachments: ['quote.pdf', PHOTO.alt],
    description: doc(
      p(
        'The old one jams twice a day. ',
        at('ines', 'Ines Moreau'),
        ' says that each jam stops packing for 15 minutes.',
      ),
      node('mediaSingle', [{ type: 'media', attrs: PHOTO }], { layout: 'align-start' }),
      heading('Offers'),
      table(
        ['Model', 'Euros', 'Delivery'],
        ['Stampa 420', '389', '3 days'],
        ['Stampa 620 (with cutter)', '640', '2 weeks'],
      ),
      p('I’d take the ', marked('strike', '620'), ' 420, because it fits our rolls.'),
    ),
  },
  'HELP-1': {
    description: doc(
      p('I locked myself out after my vacation. It says:'),
      node('codeBlock', ['Error 423: account locked after 5 attempts']),
      p('Thanks,', { type: 'hardBreak' }, 'Cleo'),
    ),
  },
};

export function describeBudget(sentence: string, amount: number): Adf {
  const price = (factor: number): string => (Math.round((amount * factor) / 10) * 10).toLocaleString('en-US');
  return doc(
    p(sentence),
    table(
      ['Supplier', 'Euros', 'Notes'],
      ['Harbor & Co.', price(1), 'Valid for 30 days'],
      ['Northway', price(1.15), 'Wants payment in advance'],
      ['Keller GmbH', price(1.3), 'n/a'],
    ),
    panel('info', 'All prices are without VAT.'),
  );
}

export const describeRelease = (sentence: string): Adf =>
  doc(
    p(sentence),
    heading('Checks'),
    bullets('Tested on staging, also on phones', 'No database migration'),
    panel('note', 'To go back, run ', marked('code', 'shopctl rollback'), '. It takes about 2 minutes.'),
  );
