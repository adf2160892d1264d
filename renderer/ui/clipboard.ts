/** Copies text and returns whether that worked. Browsers may refuse to copy if the page lacks focus or permission. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyThroughSelection(text);
  }
}

/** Legacy fallback for browsers that block the clipboard API. */
function copyThroughSelection(text: string): boolean {
  const area = document.createElement('textarea');
  area.value = text;
  area.style.position = 'fixed';
  area.style.opacity = '0';
  document.body.append(area);
  area.select();
  const isDone = typeof document.execCommand === 'function' && document.execCommand('copy');
  area.remove();
  return isDone;
}
