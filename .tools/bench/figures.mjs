// Statistics and their formatting.

export const median = (a) => {
  const s = [...a].sort((x, y) => x - y);
  const m = s.length >> 1;
  return s.length % 2 ? s[m] : (s[m - 1] + s[m]) / 2;
};

export const quantile = (a, q) => {
  if (!a.length) return NaN;
  const s = [...a].sort((x, y) => x - y);
  return s[Math.min(s.length - 1, Math.max(0, Math.ceil(q * s.length) - 1))];
};

export const fmt = (v, d = 1) =>
  v === undefined || Number.isNaN(v) ? '-' : v >= 10000 ? Math.round(v).toLocaleString('en-US') : v.toFixed(d);
