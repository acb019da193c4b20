import { createHash } from 'node:crypto';
import type { PersonId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import { createPages, type PageAnswer } from '../../base/shared/html-page';
import type { Company } from '../../messaging/templates/company';
import type { Approval } from '../core/model';
import type { ExternalContent } from './content';
import type { ExternalNotice } from './words';

export type ExternalPageContext = {
  readonly approval: Approval;
  readonly sequence: number;
  readonly company: Company;
  readonly nameOf: (id: PersonId) => string;
  /** Undefined unless the reader can decide, and the product returned the content. */
  readonly content?: ExternalContent;
  /** Questions and answers, by sequence. */
  readonly comments: ReadonlyMap<number, string>;
};

/** System colors follow the reader's dark or high-contrast mode. Screen readers get hidden words for `del` and `ins`. */
const STYLE = `
:root{color-scheme:light dark}
*{box-sizing:border-box}
body{margin:0;font:1.0625rem/1.55 system-ui,sans-serif;background:Canvas;color:CanvasText}
main{max-width:44rem;margin:0 auto;padding:1.25rem}
header{display:flex;flex-wrap:wrap;align-items:baseline;justify-content:space-between;gap:0 1rem;border-bottom:1px solid GrayText;padding-bottom:.75rem;margin-bottom:1.5rem}
header strong{font-size:1.25rem}
h1{font-size:1.5rem;line-height:1.25;margin:0 0 1rem}
h2{font-size:1.125rem;margin:2rem 0 .5rem}
h1,h2,h3,h4,h5,h6,p,pre,dd,li,label{overflow-wrap:anywhere}
dl{display:grid;grid-template-columns:minmax(6rem,max-content) 1fr;gap:.25rem 1rem;margin:0}
dt{font-weight:600}
dd{margin:0}
.facts{display:block;margin-top:-.75rem;font-size:.9375rem;opacity:.8}
.facts *{display:inline;font-weight:400}
.facts dt:first-child{position:absolute;clip-path:inset(50%)}
.facts dd+dt::before{content:" · "}
.facts dd+dt::after{content:" "}
.content{border:1px solid GrayText;border-radius:.5rem;padding:.25rem .75rem;font-size:1rem}
.content :is(p,li,pre,td,th),.change p{white-space:pre-wrap}
.content :where(p,ul,ol,pre,blockquote,.panel,.table){margin:.75rem 0}
.content :is(ul,ol){padding-inline-start:1.6rem}
.content li :is(ul,ol){margin:0;padding-inline-start:1.25rem}
h3,h4,h5,h6{font-size:1rem;line-height:1.3;margin:1.25rem 0 .5rem}
h3{font-size:1.1875rem}
h4{font-size:1.0938rem}
pre{font-size:.8125rem;tab-size:2;padding:.5rem .75rem;border-radius:.25rem;background:#8882}
blockquote{border-inline-start:.2rem solid #8888;padding-inline-start:.75rem}
blockquote:has(>:first-child:dir(rtl)){direction:rtl}
.indent{list-style:none}
.panel{padding:0 .75rem;border:1px solid transparent;border-radius:.25rem}
.blue{background:#1d7afc22}
.yellow{background:#e2b20330}
.red,del{background:#e2483d26}
.green,ins{background:#22a06b2b}
del,ins{unicode-bidi:isolate;position:relative}
:is(del,ins)::before,:is(del,ins)::after{content:"]";position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
del::before{content:"[removed: "}
ins::before{content:"[added: "}
del{color:light-dark(#ae2e24,#fd9891)}
ins{color:light-dark(#1a6343,#7ee2b8);font-weight:700;text-decoration:none}
.absent{opacity:.75}
.table{overflow-x:auto;background:linear-gradient(Canvas,Canvas) left/1rem 100% local,linear-gradient(Canvas,Canvas) right/1rem 100% local,linear-gradient(90deg,#8888,#8880) left/1rem 100%,linear-gradient(90deg,#8880,#8888) right/1rem 100%;background-repeat:no-repeat}
table{min-width:100%;border-collapse:collapse;font-size:.9375rem;line-height:1.4}
td,th{border:1px solid #8886;padding:.35rem .5rem;text-align:start;vertical-align:top;unicode-bidi:plaintext}
th{background:#8882}
.long{min-width:9.5rem;overflow-wrap:anywhere}
.change{border-top:1px solid #8886;padding:.5rem 0}
.change p{margin:0}
.content .hint+p{margin-top:-.75rem}
.content+.content,details,details[open] summary+label{display:block;margin-top:1rem}
summary{color:LinkText;cursor:pointer;width:fit-content}
.fault,.done{border-inline-start:.3rem solid #c9372c;padding:.25rem .75rem;margin:0 0 1rem;font-weight:600}
.done{border-color:#22a06b}
[popover] h2{margin-top:0}
[popover]{max-width:min(28rem,90vw);padding:1.25rem;border:1px solid GrayText;border-radius:.5rem}
[popover]::backdrop{background:#0008}
.hint{margin:.25rem 0;font-size:.9375rem;opacity:.8}
footer.hint{margin-top:2rem}
label,legend{font-weight:600}
fieldset{border:1px solid GrayText;border-radius:.5rem;margin:0 0 1rem;padding:.5rem 1rem 1rem}
.option{display:flex;gap:.6rem;padding:.4rem 0;font-weight:400}
input{width:1.25rem;height:1.25rem;flex:none;margin:.15rem 0 0}
textarea{width:100%;font:inherit;padding:.5rem;min-height:4rem}
.buttons{display:flex;flex-wrap:wrap;gap:.75rem;margin:1rem 0}
button{font:inherit;font-weight:600;padding:.65rem 1.25rem;min-height:2.75rem;border:2px solid currentColor;border-radius:.4rem;background:Canvas;color:CanvasText;cursor:pointer}
button[value=approve]{background:CanvasText;border-color:CanvasText;color:Canvas;forced-color-adjust:none}
button:focus-visible,textarea:focus-visible,input:focus-visible,summary:focus-visible{outline:3px solid LinkText;outline-offset:2px}
`;

const styleDigest = createHash('sha256').update(STYLE).digest('base64');
export const toPage = createPages({ style: STYLE, styleDigest, forms: 'self' });

export const letterhead = ({ name, host }: Company): Html =>
  html`<header><strong dir="auto">${name}</strong> <span class="hint">${host}</span></header>`;

export const toNoticePage = ({ status, title, sentences }: ExternalNotice, more: Html, from?: Company): PageAnswer =>
  toPage(
    status,
    title,
    html`${from ? letterhead(from) : NOTHING}<h1>${title}</h1>${sentences.map((each) => html`<p>${each}</p>`)}${more}`,
  );
