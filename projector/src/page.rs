//! Keyset pagination by id, so that concurrent inserts do not move rows between pages.

/// A request for one page of a list.
#[derive(Debug, Clone, Copy)]
pub struct Paging<Id> {
    /// The page starts after this id; `None` requests the first page.
    pub behind: Option<Id>,
    /// The maximum number of rows in the page.
    pub limit: usize,
}

/// A page of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page<T> {
    /// The page's rows, ordered by id.
    pub rows: Vec<T>,
    /// The number of rows in the whole list. Only counted for the first page.
    pub total: Option<u64>,
}

impl<Id> Paging<Id> {
    /// Requests the first page, with at most `limit` rows.
    pub fn first(limit: usize) -> Self {
        Self { behind: None, limit }
    }
}

impl<Id: Ord + Copy> Paging<Id> {
    /// Selects this page from the unordered rows `all`, holding at most two pages in memory.
    pub(crate) fn select_page<T>(self, all: impl Iterator<Item = T>, id: impl Fn(&T) -> Id) -> Page<T> {
        let (mut rows, mut total, mut beyond) = (Vec::new(), 0, None);
        for row in all.filter(|row| self.behind.is_none_or(|last| id(row) > last)) {
            total += 1;
            if beyond.is_none_or(|beyond| id(&row) < beyond) {
                rows.push(row);
            }
            if rows.len() > 2 * self.limit {
                beyond = Some(id(rows.select_nth_unstable_by_key(self.limit, &id).1));
                rows.truncate(self.limit);
            }
        }
        rows.sort_unstable_by_key(id);
        rows.truncate(self.limit);
        Page { rows, total: self.behind.is_none().then_some(total) }
    }
}

impl<T: Clone> Page<&T> {
    pub(crate) fn cloned(self) -> Page<T> {
        Page { rows: self.rows.into_iter().cloned().collect(), total: self.total }
    }
}
