/** A heading's words, and its anchor as on GitHub. One that begins with `<a id="…"></a>` keeps that anchor if its words change. */
export function readHeading(text: string): { readonly title: string; readonly anchor: string } {
  const [tag = '', id] = /^<a id="(\w+)"><\/a>/.exec(text) ?? [];
  const title = text.slice(tag.length).replaceAll('`', '');
  const words = title.toLowerCase().replaceAll(/[^\w\s-]/g, '');
  return { title, anchor: id ?? words.replaceAll(' ', '-') };
}
