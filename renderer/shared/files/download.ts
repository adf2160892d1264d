/** Saves text or a file as a browser download. */
export function download(name: string, content: BlobPart, type = 'application/octet-stream'): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  // After this delay, the browser no longer needs the URL.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
