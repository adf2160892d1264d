/** The page's only style sheet. It has the colours of the desktop app, and follows the phone's theme. */
export const style = `
:root{color-scheme:light dark;--back:#f1f2f5;--card:#fff;--line:#dadde4;--edge:#868d9a;--ink:#15181e;--soft:#565d6b;--link:#4f46d8;
--CRITICAL:#c4222d;--WARNING:#8f5b00;--INFO:#1561bd;--OK:#0a7a4c}
@media(prefers-color-scheme:dark){:root{--back:#0b0c0f;--card:#171a20;--line:#2a2f38;--edge:#666e7c;--ink:#e4e7ec;--soft:#a3aab6;
--link:#aaa5ff;--CRITICAL:#ff6b6b;--WARNING:#f6bd45;--INFO:#66b2ff;--OK:#43d692}}
*{box-sizing:border-box;margin:0;min-width:0}
body{max-width:40rem;margin:auto;padding:0 .75rem 1.5rem;background:var(--back);color:var(--ink);font:1rem/1.4 system-ui,sans-serif;
overflow-wrap:anywhere;-webkit-text-size-adjust:100%}
main,form,.card{display:grid;gap:.75rem}
header,footer,.split{display:flex;align-items:center;justify-content:space-between;gap:.75rem}
header,footer{padding:0 .25rem}
header a{padding:.8rem 0;font-weight:600;text-decoration:none}
header b{padding:.8rem 0}
footer{margin-top:1.25rem}
a{color:var(--link)}
h1{font-size:1.25rem;line-height:1.3}
h2{margin:.75rem .25rem -.25rem;font-size:1rem}
code{font:.875rem/1.4 ui-monospace,Menlo,Consolas,monospace}
small,footer,dt{color:var(--soft);font-size:.875rem}
small{display:block}
.text,.text.card{display:block;white-space:pre-line}
h1+p>*{white-space:nowrap}
.long{font-size:1rem;font-weight:500}
.CRITICAL{--tone:var(--CRITICAL)}.WARNING{--tone:var(--WARNING)}.INFO{--tone:var(--INFO)}.OK{--tone:var(--OK)}.quiet{--tone:var(--link)}
.card,.list,details{background:var(--card);border:1px solid var(--line);border-radius:.75rem}
.card{padding:.875rem;gap:.5rem}
form.card{gap:.875rem}
.toned{border-left:.375rem solid var(--tone,var(--edge))}
.tone{color:var(--tone);font-weight:600}
.level{flex:none;padding:.1rem .45rem;border-radius:.3rem;background:var(--tone,var(--soft));color:var(--card);font-size:.8125rem;font-weight:700}
.list{padding:0;list-style:none}
.list>li{padding:.7rem .875rem}
.list>li+li{border-top:1px solid var(--line)}
.list>li>a{display:block;margin:-.7rem -.875rem;padding:.7rem 1.75rem .7rem .875rem;position:relative;color:inherit;text-decoration:none}
.list>li>a::after{content:"";position:absolute;top:50%;right:.875rem;width:.5rem;height:.5rem;border:solid var(--edge);border-width:2px 2px 0 0;
transform:translateY(-50%) rotate(45deg)}
.folded{margin:.7rem -.875rem -.7rem;border:0;background:none}
.folded summary{display:list-item;min-height:2.75rem;padding:.7rem .875rem;background:none;color:var(--link);font-size:.875rem;text-align:left}
.folded .list{margin-left:.875rem;border-width:1px 0 0;border-radius:0;background:none}
.list form,.list p{margin-top:.25rem}
dl.card{grid-template-columns:fit-content(40%) 1fr;gap:.3rem .875rem;align-items:baseline}
button,summary,select,input:not([type=radio]){width:100%;min-height:3rem;padding:.5rem .75rem;border:1px solid var(--edge);border-radius:.5rem;
background:var(--card);color:inherit;font:inherit}
button,summary{font-weight:600;text-align:center;cursor:pointer}
button.main{border-color:var(--ink);background:var(--ink);color:var(--card)}
.pair{display:grid;grid-template-columns:repeat(auto-fit,minmax(8.5rem,1fr));gap:.5rem}
.pair select{padding:.5rem .35rem}
footer form{flex:none}
details{border-color:var(--edge);border-radius:.5rem}
summary{display:grid;place-items:center;border:0}
details:not(.folded)>summary::-webkit-details-marker{display:none}
details form{padding:0 .875rem .875rem}
fieldset{padding:0;border:0}
legend{padding:0}
label,legend{font-weight:600}
label>:is(span,input,select):not([type=radio]){font-weight:400}
label>*{margin-top:.25rem}
fieldset label{display:flex;align-items:center;gap:.7rem;min-height:2.75rem;padding:.15rem 0}
fieldset label>*{margin:0}
[type=radio]{flex:none;width:1.25rem;height:1.25rem;accent-color:var(--link)}
:focus-visible{outline:2px solid var(--link);outline-offset:2px}
`.replaceAll('\n', '');
