import { contentOf } from './file-text';

/** Lets the browser download a file. */
export function saveFile({ fileName, text, type }: { fileName: string; text: string; type: string }): void {
  // Chromium on Linux can report `en-US@posix`, which Intl refuses.
  const language = navigator.language.replace(/@.*/, '');
  const url = URL.createObjectURL(new Blob([contentOf({ text, type }, language)], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  URL.revokeObjectURL(url);
}
