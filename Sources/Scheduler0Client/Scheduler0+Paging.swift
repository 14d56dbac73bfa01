public import Scheduler0API

extension Scheduler0 {
    /// Iterates over all credentials, starting at `query.offset`. `query.limit` is the page size.
    public func credentials(
        _ query: ListQuery<CredentialColumn> = .init(limit: 100), account: Int64? = nil
    ) -> PagedItems<Credential> {
        pages(from: query, id: \.id) { query throws(Scheduler0Error) in
            try await listCredentials(query, account: account)
        }
    }

    /// Iterates over all projects, starting at `query.offset`. `query.limit` is the page size.
    public func projects(
        _ query: ListQuery<ProjectColumn> = .init(limit: 100), account: Int64? = nil
    ) -> PagedItems<Project> {
        pages(from: query, id: \.id) { query throws(Scheduler0Error) in try await listProjects(query, account: account)
        }
    }

    /// Iterates over all executors, starting at `query.offset`. `query.limit` is the page size.
    public func executors(
        _ query: ListQuery<ExecutorColumn> = .init(limit: 100), account: Int64? = nil
    ) -> PagedItems<Executor> {
        pages(from: query, id: \.id) { query throws(Scheduler0Error) in try await listExecutors(query, account: account)
        }
    }

    /// Iterates over all jobs, starting at `query.offset`. `query.limit` is the page size.
    public func jobs(
        _ query: ListQuery<JobColumn> = .init(limit: 100), projectID: Int64? = nil, account: Int64? = nil
    ) -> PagedItems<Job> {
        pages(from: query, id: \.id) { query throws(Scheduler0Error) in
            try await listJobs(query, projectID: projectID, account: account)
        }
    }

    /// Iterates over the execution log, starting at `query.offset`. `query.limit` is the page size.
    public func executions(
        _ query: ExecutionQuery = .init(limit: 100), account: Int64? = nil
    ) -> PagedItems<Execution> {
        PagedItems(
            page: { offset throws(Scheduler0Error) in
                var query = query
                query.offset = offset
                query.limit = PageCursor.pageSize(query.limit)
                return try await listExecutions(query, account: account)
            }, id: \.id, start: PageCursor(offset: query.offset))
    }

    /// Iterates over the prompt log, starting at `query.offset`. `query.limit` is the page size.
    public func promptRequests(
        _ query: PromptLogQuery = .init(limit: 100), account: Int64? = nil
    ) -> PagedItems<PromptLogEntry> {
        PagedItems(
            page: { offset throws(Scheduler0Error) in
                var query = query
                query.offset = offset
                query.limit = PageCursor.pageSize(query.limit)
                return try await listPromptRequests(query, account: account)
            }, id: \.id, start: PageCursor(offset: query.offset))
    }

    private func pages<Item: Listed, Column>(
        from query: ListQuery<Column>, id: @escaping @Sendable (Item) -> Int64,
        _ list: @escaping @Sendable (ListQuery<Column>) async throws(Scheduler0Error) -> Page<Item>
    ) -> PagedItems<Item> {
        let idOrder = query.orderBy?.rawValue == "id" ? query.direction ?? .descending : nil
        return PagedItems(
            page: { offset throws(Scheduler0Error) in
                var query = query
                query.offset = offset
                query.limit = PageCursor.pageSize(query.limit)
                return try await list(query)
            }, id: id, start: PageCursor(offset: query.offset, idOrder: idOrder))
    }
}
