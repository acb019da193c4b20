import { useRef } from 'react';
import { Message, type Block as RenderedBlock } from 'slack-blocks-to-jsx';
import { z } from 'zod';
import { COLOR_MODE, numbered } from '../parts';
import { toLocal } from '../places';
import type { ActionRef } from './calls';
import { type Directory, elementsIn, type Input, type SlackButton, toButton, toInput, toOptions } from './elements';
import { InputBlock, InputField } from './inputs';
import { RichText, type RichTextBlock, SlackDate } from './rich-text';
import type { ShownBlock, View } from './schema';

type Props = {
  blocks: readonly ShownBlock[];
  nameOf: (userId: string) => string;
  directory: Directory;
  isBusy: boolean;
  act: (ref: ActionRef, value?: unknown) => void;
  /** Set for the blocks of a view. */
  view?: { shown: View; search: (ref: ActionRef, text: string) => void };
};

/** The library renders text but does not report clicks, so interactive elements are rendered here. */
export const Blocks = (props: Props) => (
  <div className="blocks">
    {numbered(props.blocks).map(({ number, item: block }) => (
      <div key={block.block_id ?? number} className="block">
        <BlockView {...props} block={block} />
      </div>
    ))}
  </div>
);

function BlockView({ block, ...props }: Props & { block: ShownBlock }) {
  if (block.type === 'input' && props.view !== undefined)
    return <InputBlock {...props} view={props.view} block={block} />;
  const elements = elementsIn(block).flatMap((element) => toButton(element) ?? toInput(element) ?? []);
  return (
    <>
      {block.type === 'actions' ? null : <StaticBlock block={block} nameOf={props.nameOf} />}
      {elements.length === 0 ? null : (
        <div className="buttons">
          {elements.map((element) => (
            <Element key={element.action_id} {...props} blockId={block.block_id} element={element} />
          ))}
        </div>
      )}
    </>
  );
}

type ElementProps = Props & { element: SlackButton | Input; blockId: string | undefined };

function Element({ element, blockId, blocks, directory, view, isBusy, act }: ElementProps) {
  const { action_id: actionId } = element;
  // Message updates change block IDs and reach this page late, so the block ID is sent only when needed.
  const isUnique = blocks.flatMap(elementsIn).filter((each) => Object(each).action_id === actionId).length === 1;
  const ref = { actionId, blockId: view === undefined && isUnique ? undefined : blockId };
  if (element.type === 'button') return <ActionButton button={element} isBusy={isBusy} press={() => act(ref)} />;
  if (element.type === 'overflow') {
    return <OverflowMenu input={element} isBusy={isBusy} choose={(value) => act(ref, value)} />;
  }
  return (
    <InputField
      input={element}
      name={`${blockId}/${actionId}`}
      label={element.placeholder?.text ?? actionId}
      directory={directory}
      state={view?.shown.filled[blockId ?? '']?.[actionId]}
      found={view?.shown.offered[`${blockId}/${actionId}`]}
      onChange={(value) => (value === '' ? undefined : act(ref, value))}
      onSearch={(text) => view?.search(ref, text)}
    />
  );
}

type ButtonProps = { button: SlackButton; isBusy: boolean; press: () => void };

/** A button with Slack's confirmation dialog, if the app asks for one. */
function ActionButton({ button: { confirm, style, text, url }, isBusy, press }: ButtonProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  if (url !== undefined) {
    return (
      <a className="slack-button plain" href={toLocal(url)} onClick={press}>
        {text.text}
      </a>
    );
  }
  return (
    <>
      <button
        type="button"
        className={`slack-button ${style ?? 'plain'}`}
        disabled={isBusy}
        onClick={() => (confirm === undefined ? press() : dialog.current?.showModal())}
      >
        {text.text}
      </button>
      {confirm === undefined ? null : (
        // Not a form, because a modal is one. Escape must not close that modal too.
        <dialog ref={dialog} aria-label={confirm.title?.text} onKeyDown={(event) => event.stopPropagation()}>
          <h2>{confirm.title?.text ?? 'Are you sure?'}</h2>
          <p>{confirm.text?.text}</p>
          <div className="buttons">
            <button type="button" className="slack-button plain" onClick={() => dialog.current?.close()}>
              {confirm.deny?.text ?? 'Cancel'}
            </button>
            <button
              type="button"
              className={`slack-button ${style ?? 'plain'}`}
              onClick={() => {
                dialog.current?.close();
                press();
              }}
            >
              {confirm.confirm?.text ?? 'Yes'}
            </button>
          </div>
        </dialog>
      )}
    </>
  );
}

type MenuProps = { input: Input; isBusy: boolean; choose: (value: string) => void };

const OverflowMenu = ({ input, isBusy, choose }: MenuProps) => (
  <details className="more-menu">
    <summary className="slack-button plain" aria-label="More actions">
      ⋯
    </summary>
    <div>
      {toOptions(input.options).map(({ value, text }) => (
        <button
          key={value}
          type="button"
          disabled={isBusy}
          onClick={(event) => {
            event.currentTarget.closest('details')?.removeAttribute('open');
            choose(value);
          }}
        >
          {text}
        </button>
      ))}
    </div>
  </details>
);

/** The sandbox has already validated the block against the Block Kit schema. */
function StaticBlock({ block, nameOf }: { block: ShownBlock; nameOf: (userId: string) => string }) {
  if (block.type === 'rich_text') return <RichText block={block as RichTextBlock} nameOf={nameOf} />;
  const plain = plainTextOf(block);
  if (plain !== undefined) return <div className={`plain-${block.type}`}>{plain}</div>;
  const { accessory: _, ...rest } = withoutVerbatim(block);
  return (
    <Message
      blocks={[rest as RenderedBlock]}
      name="Baton"
      logo=""
      theme={COLOR_MODE}
      withoutWrapper
      hooks={{
        user: ({ id }) => <span className="mention">@{nameOf(id)}</span>,
        date: ({ timestamp, format }) => <SlackDate timestamp={timestamp} format={format} />,
        link: ({ href, children, className }) => (
          <a className={className} href={toLocal(href)}>
            {children}
          </a>
        ),
      }}
    />
  );
}

const plainTexts = z.array(z.object({ type: z.literal('plain_text'), text: z.string() }));

/** Extracts plain text so that it can be shown unchanged, as in Slack. The library would parse mentions and styles. */
function plainTextOf({ type, text, elements, fields }: ShownBlock): string | undefined {
  if (!['header', 'section', 'context'].includes(type) || fields !== undefined) return undefined;
  return plainTexts
    .safeParse(elements ?? [text])
    .data?.map((each) => each.text)
    .join('\u2003');
}

/** Removes `verbatim`. Slack formats mentions and dates even in verbatim text, but the library would show raw codes. */
function withoutVerbatim(block: ShownBlock): ShownBlock {
  const drop = (key: string, value: unknown) => (key === 'verbatim' ? undefined : value);
  return JSON.parse(JSON.stringify(block, drop)) as ShownBlock;
}
